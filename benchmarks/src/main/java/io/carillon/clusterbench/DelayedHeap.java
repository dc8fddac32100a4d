package io.carillon.clusterbench;

import io.carillon.compare.Project;
import io.carillon.mqtt.packet.Message;
import io.carillon.mqtt.packet.MqttVersion;
import io.carillon.mqtt.packet.Puback;
import io.carillon.mqtt.packet.Publish;
import io.carillon.mqtt.packet.QoS;
import io.carillon.mqtt.packet.ReasonCode;
import io.carillon.mqtt.packet.Topic;
import io.carillon.net.client.BlockingClient;
import io.carillon.nodes.Footprint;
import io.carillon.nodes.Nodes;
import io.carillon.testing.HarnessException;
import io.carillon.testing.cluster.ClusterNode;
import java.io.IOException;

/** Measures the live heap that pending delayed messages add to a standalone node. */
final class DelayedHeap {
    private static final int BATCH = 1_000;
    private static final int DAY_SECONDS = 86_400;

    private DelayedHeap() {}

    static void measure(Project project, Page page, int messages) throws IOException {
        try (Nodes nodes =
                Nodes.start(
                        project,
                        1,
                        "delayed.enabled=true",
                        "delayed.maxMessagesPerUser=" + messages,
                        "delayed.maxBytesPerUser=4GiB")) {
            ClusterNode node = nodes.node(0);
            long emptyBytes = Footprint.heapBytes(node.pid());
            long begin = System.nanoTime();
            publish(node, messages);
            page.note(
                    "delayed messages stored per second: %,.0f"
                            .formatted(messages * 1e9 / (System.nanoTime() - begin)));
            page.note(growth(node, emptyBytes));
            node.kill();
            node.launch();
            node.awaitReady();
            page.note("after kill -9: " + growth(node, emptyBytes));
        }
    }

    private static String growth(ClusterNode node, long emptyBytes) {
        double mebibytes = (Footprint.heapBytes(node.pid()) - emptyBytes) / 1_048_576.0;
        return "%,d delayed messages add %.1f MiB of live heap"
                .formatted(Math.round(node.metricOrZero("carillon_delayed_messages")), mebibytes);
    }

    /** Each message has its own topic, and the due times are spread over a day. */
    private static void publish(ClusterNode node, int messages) throws IOException {
        try (BlockingClient client = new BlockingClient(node.mqtt(), MqttVersion.V5)) {
            client.connect("delayed");
            for (int first = 0; first < messages; first += BATCH) {
                for (int i = first; i < first + BATCH; i++) {
                    Topic topic =
                            Topic.of(
                                    "$delayed/"
                                            + (DAY_SECONDS + i % DAY_SECONDS)
                                            + "/devices/"
                                            + i);
                    client.send(
                            new Publish(
                                    Message.of(topic, new byte[64]),
                                    QoS.AT_LEAST_ONCE,
                                    false,
                                    false,
                                    i - first + 1));
                }
                for (int i = 0; i < BATCH; i++) {
                    ReasonCode reason = client.expect(Puback.class).reason();
                    if (reason.isError()) {
                        throw new HarnessException("a delayed message was rejected: " + reason);
                    }
                }
            }
        }
    }
}
