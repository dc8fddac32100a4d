package io.carillon.clusterbench;

import io.carillon.compare.Project;
import io.carillon.mqtt.packet.Connack;
import io.carillon.mqtt.packet.Connect;
import io.carillon.mqtt.packet.ConnectProperties;
import io.carillon.mqtt.packet.MqttVersion;
import io.carillon.mqtt.packet.QoS;
import io.carillon.mqtt.packet.ReasonCode;
import io.carillon.mqtt.packet.Suback;
import io.carillon.mqtt.packet.Subscribe;
import io.carillon.mqtt.packet.SubscriptionOptions;
import io.carillon.mqtt.packet.UserProperties;
import io.carillon.net.client.BlockingClient;
import io.carillon.nodes.Footprint;
import io.carillon.nodes.Nodes;
import io.carillon.record.ShardHash;
import io.carillon.testing.HarnessException;
import io.carillon.testing.cluster.ClusterNode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Measures the live heap that a connected device adds to a node with neither its connection nor its
 * shard.
 */
final class RouteHeap {
    private static final int SHARDS = 16;
    private static final int BATCH = 100;
    private static final int WARM_UP_DEVICES = 200;

    /** Routes reach Hazelcast up to a second late. */
    private static final long SETTLE_MILLIS = 3_000;

    private final Nodes nodes;
    private final ClusterNode observer;
    private final List<Integer> observerShards;
    private final List<BlockingClient> clients = new ArrayList<>();
    private int nextDevice;

    private RouteHeap(Nodes nodes) {
        this.nodes = nodes;
        this.observer = nodes.node(2);
        this.observerShards = shardsOf(observer);
    }

    static void measure(Project project, Page page, int devices)
            throws IOException, InterruptedException {
        try (Nodes nodes =
                Nodes.start(project, 3, "cluster.replicas=1", "cluster.shards=" + SHARDS)) {
            nodes.awaitCalm();
            RouteHeap run = new RouteHeap(nodes);
            try {
                run.report(page, devices);
            } finally {
                run.clients.forEach(BlockingClient::close);
            }
        }
    }

    private void report(Page page, int devices) throws IOException, InterruptedException {
        for (boolean clean : new boolean[] {false, true}) {
            long before = heapAfterConnecting(WARM_UP_DEVICES, clean);
            long after = heapAfterConnecting(devices, clean);
            page.note(
                    "%,d %s sessions with three filters: %d bytes each on another node"
                            .formatted(
                                    devices,
                                    clean ? "clean" : "persistent",
                                    (after - before) / devices));
        }
    }

    private long heapAfterConnecting(int devices, boolean clean)
            throws IOException, InterruptedException {
        for (int i = 0; i < devices; i += BATCH) {
            connectBatch(clean);
        }
        Thread.sleep(SETTLE_MILLIS);
        if (!shardsOf(observer).equals(observerShards)) {
            throw new HarnessException("shards moved during the measurement; run it again");
        }
        return Footprint.heapBytes(observer.pid());
    }

    private void connectBatch(boolean clean) throws IOException {
        int first = clients.size();
        while (clients.size() < first + BATCH) {
            String id = "device-" + nextDevice++;
            if (!observerShards.contains(ShardHash.shardOf(id, SHARDS))) {
                connect(id, clean);
            }
        }
        for (BlockingClient client : clients.subList(first, clients.size())) {
            client.expect(Connack.class);
            Suback suback = client.expect(Suback.class);
            if (suback.reasons().stream().anyMatch(ReasonCode::isError)) {
                throw new HarnessException("a device could not subscribe: " + suback);
            }
        }
    }

    private void connect(String id, boolean clean) throws IOException {
        BlockingClient client =
                new BlockingClient(nodes.node(clients.size() % 2).mqtt(), MqttVersion.V5);
        clients.add(client);
        ConnectProperties properties = ConnectProperties.expiringAfter(clean ? 0 : 3_600);
        client.send(new Connect(MqttVersion.V5, id, true, 0, null, null, null, properties));
        SubscriptionOptions options = SubscriptionOptions.of(QoS.AT_LEAST_ONCE);
        List<Subscribe.Request> filters =
                Stream.of("dev/" + id + "/cmd/#", "dev/" + id + "/config", "fleet/all")
                        .map(filter -> new Subscribe.Request(filter, options))
                        .toList();
        client.send(new Subscribe(1, filters, 0, UserProperties.NONE));
    }

    private static List<Integer> shardsOf(ClusterNode node) {
        return IntStream.range(0, SHARDS)
                .filter(
                        shard ->
                                node.metricOrZero("carillon_shard_leader{shard=\"" + shard + "\"}")
                                        > 0)
                .boxed()
                .toList();
    }
}
