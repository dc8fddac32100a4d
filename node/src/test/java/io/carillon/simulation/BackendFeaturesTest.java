package io.carillon.simulation;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.carillon.mqtt.packet.MqttVersion;
import io.carillon.mqtt.packet.QoS;
import io.carillon.mqtt.packet.SubscriptionOptions.RetainHandling;
import io.carillon.simulation.world.SimNode;
import io.carillon.testing.Seeds;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The opt-in features under all kinds of faults, while clients come and go. */
class BackendFeaturesTest {
    private static final Map<String, String> FEATURES =
            Map.of(
                    "delayed.enabled",
                    "true",
                    "sys.presence",
                    "true",
                    "workQueues.q.filter",
                    "later",
                    "workQueues.q.maxInflight",
                    "4",
                    "workQueues.q.ackTimeout",
                    "10m",
                    "workQueues.q.maxDeliveries",
                    "1000");

    private final List<SimClient> steady = new ArrayList<>();
    private final List<SimClient> devices = new ArrayList<>();
    private final List<SimClient> workers = new ArrayList<>();
    private final Set<Integer> processed = new HashSet<>();
    private final List<Integer> delayed = new ArrayList<>();

    /**
     * By client ID: twice the connection number of its last event, plus 1 if it has disconnected.
     */
    private final Map<String, Long> presence = new HashMap<>();

    private Simulation simulation;
    private CheckedWorld world;
    private SimClient publisher;

    static LongStream seeds() {
        return Seeds.of(1, 2);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void keepTheirPromises(long seed) {
        start(seed);
        RandomFaults faults = simulation.faults();
        faults.start();
        for (int step = 0; step < 200; step++) {
            act();
            simulation.pass(50);
        }
        faults.stop();
        simulation.await("the cluster heals", 60_000, () -> reconnect() && simulation.allReady());
        simulation.passUntil(40_000, () -> reconnect() && outstanding().isEmpty());

        assertEquals(List.of(), outstanding());
        assertEquals(Set.copyOf(delayed).size(), delayed.size(), "a delayed message came twice");
        assertEquals(List.of(), world.violations);
        simulation.nodes().forEach(node -> assertEquals(0, node.failures()));
    }

    private void start(long seed) {
        simulation = new Simulation(seed, Simulation.NODES);
        world = simulation.world();
        FEATURES.forEach(simulation::set);
        simulation.found();
        steady.add(
                subscriber(
                        "reader",
                        Profile.LASTING,
                        "later",
                        payload -> delayed.add(Integer.valueOf(payload))));
        steady.add(subscriber("registry", Profile.LASTING, "$SYS/presence/+", this::presenceEvent));
        publisher = simulation.connect(anyNode(), "publisher", true);
        steady.add(publisher);
        for (int i = 0; i < 2; i++) {
            workers.add(
                    subscriber(
                            "worker" + i,
                            0,
                            "$share/q/later",
                            payload -> processed.add(Integer.valueOf(payload))));
        }
        steady.addAll(workers);
        simulation.await("clients subscribe", 20_000, this::reconnect);
        for (int i = 0; i < 12; i++) {
            devices.add(simulation.connect(anyNode(), "device" + i, i % 2 == 0));
        }
    }

    private SimClient subscriber(
            String id, long expirySeconds, String filter, Consumer<String> payloads) {
        List<Profile.Wish> wishes =
                List.of(
                        new Profile.Wish(
                                filter,
                                expirySeconds == 0 ? QoS.AT_LEAST_ONCE : QoS.EXACTLY_ONCE,
                                RetainHandling.NEVER));
        SimClient client =
                new SimClient(
                        world,
                        simulation.history(),
                        new Profile(
                                id, MqttVersion.V5, expirySeconds, Profile.NO_WILL, wishes, false));
        client.application =
                publish -> payloads.accept(new String(publish.message().payload(), UTF_8));
        return client;
    }

    private void presenceEvent(String payload) {
        JsonObject event = JsonParser.parseString(payload).getAsJsonObject();
        long state =
                2 * event.get("connection").getAsLong()
                        + (event.get("reason").isJsonNull() ? 0 : 1);
        presence.merge(event.get("clientId").getAsString(), state, Math::max);
    }

    private void act() {
        reconnect();
        if (publisher.mayPublish()) {
            publisher.publish(
                    "$delayed/" + world.upTo(4) + "/later",
                    QoS.EXACTLY_ONCE,
                    PublishHistory.Kind.PASS);
        }
        workers.stream()
                .filter(worker -> worker.isIn() && world.chance(3))
                .forEach(worker -> worker.leave(ConnectionLifecycle.Leaving.VANISH));
        SimClient device = devices.get(world.upTo(devices.size()));
        if (device.isIn() && world.chance(20)) {
            device.leave(ConnectionLifecycle.Leaving.VANISH);
        } else if (!device.isConnecting() && world.chance(30)) {
            connect(device);
        }
    }

    /** True once all steady clients are served. */
    private boolean reconnect() {
        steady.stream().filter(client -> !client.isConnecting()).forEach(this::connect);
        return steady.stream().allMatch(client -> client.isSubscribed() && client.isDone());
    }

    private void connect(SimClient client) {
        SimNode node = anyNode();
        if (node.isUp()) {
            client.connect(node, false);
        }
    }

    private SimNode anyNode() {
        return simulation.nodes().get(world.upTo(Simulation.NODES));
    }

    private List<String> outstanding() {
        List<String> missing = new ArrayList<>();
        for (PublishHistory.Sent sent : simulation.history().sent) {
            if (sent.isAccepted()
                    && !(delayed.contains(sent.number) && processed.contains(sent.number))) {
                missing.add(sent.toString());
            }
        }
        for (SimClient device : devices) {
            if (device.isIn() != (presence.getOrDefault(device.profile.id(), 1L) % 2 == 0)) {
                missing.add("the last event of " + device);
            }
        }
        return missing;
    }
}
