package io.carillon.upgrade;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.carillon.mqtt.packet.Puback;
import io.carillon.mqtt.packet.Publish;
import io.carillon.mqtt.packet.QoS;
import io.carillon.mqtt.packet.ReasonCode;
import io.carillon.mqtt.packet.SubscriptionOptions;
import io.carillon.testing.Release;
import java.io.IOException;
import java.util.List;

/** A work queue that was defined through the API, with a backlog and a dead letter. */
final class WorkQueueJobs implements Part {
    private static final String TOPIC = "managed/jobs";
    private static final String LIST = "work-queue list -o json";
    private static final String ONE_DEAD_LETTER = "\"deadLetters\": ?\"?1\\b";

    @Override
    public Release since() {
        return Release.THIRD;
    }

    @Override
    public void store(Nodes nodes) throws IOException {
        nodes.command("work-queue create jobs --set strategy=least-loaded --set filter=" + TOPIC);
        nodes.awaitOutput("jobs .*node-", "work-queue list -o wide");
        PacketClient worker = worker(nodes);
        nodes.publish(TOPIC, "dead");
        worker.send(
                new Puback(worker.expect(Publish.class).packetId(), ReasonCode.UNSPECIFIED_ERROR));
        nodes.awaitOutput(ONE_DEAD_LETTER, LIST);
        worker.disconnect();
        nodes.publish(TOPIC, "first", "second");
    }

    @Override
    public void find(Nodes nodes) throws IOException {
        nodes.awaitOutput(ONE_DEAD_LETTER, LIST);
        PacketClient worker = worker(nodes);
        worker.expectPayloads("first", "second");
        nodes.command("work-queue replay jobs");
        Publish dead = Samples.plain(TOPIC, "dead", QoS.AT_LEAST_ONCE);
        assertEquals(
                Seen.of(List.of(dead), nodes.storedAt()),
                Seen.of(worker.receive(1), nodes.storedAt()));
        worker.disconnect();
    }

    private static PacketClient worker(Nodes nodes) throws IOException {
        PacketClient worker = nodes.connect(Login.ofOneConnection("worker"));
        worker.subscribe("$share/jobs/" + TOPIC, SubscriptionOptions.of(QoS.AT_LEAST_ONCE), 0);
        return worker;
    }
}
