package io.carillon.simulation.random.workload;

import static io.carillon.simulation.random.history.Timeline.NEVER;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.carillon.mqtt.packet.QoS;
import io.carillon.simulation.random.client.Client;
import io.carillon.simulation.random.client.Clients;
import io.carillon.simulation.random.client.Connection;
import io.carillon.simulation.random.history.Check;
import io.carillon.simulation.random.history.Findings;
import io.carillon.simulation.random.history.RunContext;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A registry that follows presence events, as the manual says, ends with each client's true state.
 */
public final class Presence implements Workload {
    private final RunContext run;
    private final Clients clients;
    private final List<Client> visitors = new ArrayList<>();

    /** Twice the highest connection number, plus one if that connection has ended. */
    private final Map<String, Long> states = new HashMap<>();

    public Presence(RunContext run, Clients clients) {
        this.run = run;
        this.clients = clients;
        run.settings.set("sys.presence", true);
        clients.observer("registry").subscribe("$SYS/presence/+", QoS.AT_LEAST_ONCE).onMessage =
                publish -> {
                    JsonObject event =
                            JsonParser.parseString(
                                            new String(
                                                    publish.message().payload(),
                                                    StandardCharsets.UTF_8))
                                    .getAsJsonObject();
                    run.trace.add("registry reads", event);
                    states.merge(
                            event.get("clientId").getAsString(),
                            2 * event.get("connection").getAsLong()
                                    + (event.get("event").getAsString().equals("connected")
                                            ? 0
                                            : 1),
                            Math::max);
                };
    }

    @Override
    public void start() {
        run.repeat(
                3_000,
                () -> {
                    Client visitor = new Client(run, "visitor" + visitors.size());
                    visitors.add(visitor);
                    visitor.options.expirySeconds = 0;
                    visitor.goOnline();
                    run.world.in(
                            run.world.upTo(5_000),
                            () -> visitor.goOffline(Connection.End.CLOSE, NEVER));
                });
    }

    @Override
    public void check(Findings findings) {
        Stream.concat(clients.all().stream(), visitors.stream())
                .forEach(
                        client -> {
                            Long state = states.get(client.id);
                            if ((state != null && state % 2 == 0) != client.isConnected()
                                    && !client.options.undisturbed) {
                                findings.report(
                                        Check.PRESENCE,
                                        "the registry has the wrong state for",
                                        client.connections.getLast());
                            }
                        });
    }
}
