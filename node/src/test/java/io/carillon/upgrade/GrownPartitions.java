package io.carillon.upgrade;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.carillon.mqtt.packet.Publish;
import io.carillon.mqtt.packet.QoS;
import io.carillon.mqtt.packet.SubscriptionOptions;
import io.carillon.testing.Release;
import java.io.IOException;
import java.util.List;
import java.util.stream.IntStream;

/** A keyed stream and a sticky work queue, with messages from before and after they grew. */
final class GrownPartitions implements Part {
    private static final String FILTER = "managed/grown/#";
    private static final int DEVICES = 8;
    private static final Login READER = Login.durable("reader-of-grown");

    @Override
    public Release since() {
        return Release.FIFTH;
    }

    @Override
    public void store(Nodes nodes) throws IOException {
        StreamHistory.create(
                nodes, "grown --set partitions=2 --set partitionKey=3 --set filter=" + FILTER);
        nodes.command(
                "work-queue create grown --wait --set strategy=sticky-topic --set filter="
                        + FILTER);
        PacketClient reader = nodes.connect(READER);
        reader.subscribe("$stream/grown@earliest/#");
        reader.disconnect();
        publish(nodes, "before");
        nodes.command("stream update grown --set partitions=4 --wait");
        nodes.command("work-queue update grown --set partitions=3 --wait");
        publish(nodes, "after");
    }

    @Override
    public void find(Nodes nodes) throws IOException {
        publish(nodes, "upgraded");
        expectAllInOrder(nodes.connect(READER));
        PacketClient worker = nodes.connect(Login.ofOneConnection("worker-of-grown"));
        worker.subscribe("$share/grown/" + FILTER, SubscriptionOptions.of(QoS.AT_LEAST_ONCE), 0);
        expectAllInOrder(worker);
    }

    private static List<String> topics() {
        return IntStream.range(0, DEVICES).mapToObj(device -> "managed/grown/" + device).toList();
    }

    private static void publish(Nodes nodes, String payload) throws IOException {
        PacketClient gateway = nodes.connect(Login.ofOneConnection("gateway"));
        gateway.publish(
                topics().stream()
                        .map(topic -> Samples.plain(topic, payload, QoS.AT_LEAST_ONCE))
                        .toList());
        gateway.disconnect();
    }

    private static void expectAllInOrder(PacketClient client) throws IOException {
        List<Publish> received = client.receive(3 * DEVICES);
        for (String topic : topics()) {
            assertEquals(
                    List.of("before", "after", "upgraded"),
                    received.stream()
                            .filter(each -> each.message().topic().name().equals(topic))
                            .map(Samples::text)
                            .toList(),
                    topic);
        }
        client.disconnect();
    }
}
