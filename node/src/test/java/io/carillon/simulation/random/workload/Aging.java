package io.carillon.simulation.random.workload;

import static io.carillon.simulation.random.history.Timeline.NEVER;

import io.carillon.mqtt.packet.MqttVersion;
import io.carillon.mqtt.packet.QoS;
import io.carillon.record.Rows;
import io.carillon.shard.store.Spaces;
import io.carillon.simulation.random.client.Client;
import io.carillon.simulation.random.client.Clients;
import io.carillon.simulation.random.client.Connection;
import io.carillon.simulation.random.history.Check;
import io.carillon.simulation.random.history.Findings;
import io.carillon.simulation.random.history.Published;
import io.carillon.simulation.random.history.RunContext;
import io.carillon.simulation.random.plan.Feature;
import io.carillon.simulation.world.SimNode;
import io.carillon.storage.memory.MemoryStore;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Creates state that expires in an hour or in a day, and checks that skipping some hours expires
 * only the former. Its clients are hidden from the other checks, which ignore skipped time.
 */
public final class Aging {
    private static final int HOUR = 3_600;
    private static final int DAY = 24 * HOUR;

    private final RunContext run;
    private final Clients clients;
    private final Client publisher;
    private final Client lasting;
    private final Client expiring;

    /** How often the lasting session must get each message. */
    private final Map<Published, Integer> expected = new LinkedHashMap<>();

    public Aging(RunContext run) {
        this.run = run;
        clients = new Clients(run);
        publisher = client("aged-publisher", DAY);
        publisher.options.window = 10;
        lasting = client("aged-lasting", DAY).subscribe("aged/#", QoS.EXACTLY_ONCE);
        expiring = client("aged-expiring", HOUR).subscribe("aged/#", QoS.EXACTLY_ONCE);
    }

    private Client client(String id, int expirySeconds) {
        Client client = clients.observer(id);
        client.options.version = MqttVersion.V5;
        client.options.expirySeconds = expirySeconds;
        client.options.resubscribes = false;
        return client;
    }

    public void store() {
        connectAll();
        lasting.goOffline(Connection.End.DISCONNECT, NEVER);
        expiring.goOffline(Connection.End.CLOSE, NEVER);
        // Otherwise a message could count as sent, and then never expires.
        run.world.pass(1_000);
        for (int seconds : List.of(HOUR, DAY)) {
            Published retained = message("aged/retained/" + seconds, seconds == DAY ? 1 : 0);
            retained.retain = true;
            retained.expirySeconds = seconds;
            publisher.publish(retained);
            if (run.plan.has(Feature.DELAYED)) {
                Published delayed = message("aged/delayed", seconds == HOUR ? 1 : 0);
                delayed.delaySeconds = seconds;
                publisher.publish(delayed);
            }
            run.world.passUntil(30_000, publisher::isServed);
        }
        // The publisher retransmits this message hours later.
        publisher.publish(message("aged/unfinished", 1));
        run.world.pass(run.world.upTo(12));
        publisher.goOffline(Connection.End.CLOSE, NEVER);
        run.world.pass(2_000);
    }

    private Published message(String topic, int copies) {
        Published message = run.newMessage(topic, QoS.EXACTLY_ONCE, 8);
        expected.put(message, copies);
        return message;
    }

    public void checkAfterHours() {
        connectAll();
        run.world.pass(5_000);
        if (lasting.sessions.size() != 1 || publisher.sessions.size() != 1) {
            run.findings.report(Check.P1_SESSION, "a session of a day expired within hours");
        }
        if (expiring.sessions.size() != 2) {
            run.findings.report(
                    Check.P1_SESSION, expiring, "resumed its session hours after its expiry");
        }
        expected.forEach(this::check);
        clients.all().forEach(client -> client.goOffline(Connection.End.DISCONNECT, NEVER));
        run.world.pass(2_000);
    }

    private void check(Published message, int copies) {
        int queued = lasting.session().inbox.of(message).size();
        if (message.isAcknowledged() && queued != copies) {
            run.findings.report(
                    Check.TIMING,
                    "after hours,",
                    lasting,
                    "got",
                    message,
                    queued,
                    "times instead of",
                    copies);
        }
        long replayed =
                expiring.session().inbox.all().stream()
                        .filter(each -> each.message.equals(message))
                        .count();
        if (message.isAcknowledged() && message.retain && replayed != copies) {
            run.findings.report(
                    Check.P6_RETAINED,
                    "after hours,",
                    message,
                    "was replayed",
                    replayed,
                    "times instead of",
                    copies);
        }
    }

    /** Checks that deduplication rows are gone after their retention time. */
    public void checkAfterWeeks(Findings findings, long skippedAtMillis) {
        for (SimNode node : run.nodes) {
            MemoryStore store = node.disk().store();
            long stale =
                    store.keys(Spaces.ORIGINS).stream()
                            .filter(
                                    key ->
                                            Rows.decodeOrigin(store.get(Spaces.ORIGINS, key))
                                                            .atMillis()
                                                    < skippedAtMillis)
                            .count();
            if (stale > 0) {
                findings.report(
                        Check.BASELINE, node, "keeps", stale, "deduplication rows too long");
            }
        }
    }

    private void connectAll() {
        clients.all().forEach(Client::goOnline);
        if (!run.world.passUntil(90_000, clients::areServed)) {
            run.findings.report(
                    Check.LIVENESS, "an idle cluster does not serve", clients.waiting());
        }
    }
}
