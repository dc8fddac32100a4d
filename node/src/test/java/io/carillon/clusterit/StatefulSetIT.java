package io.carillon.clusterit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.sun.net.httpserver.HttpServer;
import io.carillon.e2e.client.Message;
import io.carillon.e2e.client.TestClient;
import io.carillon.testing.WithOwnNodes;
import io.carillon.testing.cluster.Cluster;
import io.carillon.testing.cluster.ClusterNode;
import io.carillon.testing.cluster.Loopback;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Nodes follow the replica count that a mock of the Kubernetes API reports. */
@WithOwnNodes
@Order(4)
@Tag("cluster")
@Tag("soak")
final class StatefulSetIT {
    @TempDir Path folder;
    @AutoClose private final NodeClients clients = new NodeClients();
    private volatile int wanted = 3;
    private volatile int existing = 3;

    @Test
    void scalingThreeToOneKeepsTheDataEvenWithAnOutdatedClusterSize() throws Exception {
        HttpServer api = api();
        List<String> settings =
                List.of(
                        "cluster.kubernetes.statefulSet=node",
                        "cluster.kubernetes.namespace=iot",
                        "cluster.kubernetes.url=http://127.0.0.1:" + api.getAddress().getPort());
        try (Cluster cluster = new Cluster(folder.resolve("set"), Loopback.hosts(3), settings)) {
            // Ordinals start at 0.
            cluster.node(2).configure(List.of("node.name=node-0"));
            try {
                scaleIn(cluster.start(), cluster.node(2));
            } catch (Throwable e) {
                System.err.println(cluster.outputs());
                throw e;
            }
        } finally {
            api.stop(0);
        }
    }

    private void scaleIn(Cluster cluster, ClusterNode first) {
        Set<Message> retained =
                IntStream.range(0, 30)
                        .mapToObj(i -> Message.retained("set/" + i, "value", 1))
                        .collect(Collectors.toSet());
        TestClient publisher = clients.connect(first);
        retained.forEach(publisher::publish);
        publisher.disconnect();
        List<ClusterNode> others = cluster.others(first);

        // Pods that are still wanted keep their replicas.
        others.forEach(ClusterNode::terminate);
        first.await(
                "it named the shards",
                () ->
                        first.clusterHealth()
                                .contains(
                                        "shards without quorum: [0, 1, 2, 3, 4, 5]; start nodes [node-1, node-2]"));
        first.await(
                "it counted them",
                () -> first.metric("carillon_cluster_shards_without_quorum") == Cluster.SHARDS);
        cluster.start();

        wanted = 1;
        others.forEach(node -> ProcessHandle.of(node.pid()).orElseThrow().destroy());
        for (ClusterNode node : others) {
            first.await(node + " exited", () -> !node.isAlive());
            node.awaitOutput("decommissioned: the other nodes hold all replicas");
        }
        existing = 1;
        first.awaitOutput("cluster size changed to 1 nodes");
        first.awaitReady().kill();
        first.launch();
        TestClient reader = clients.connect(first.awaitReady());
        reader.subscribe("set/+", 1);
        assertEquals(retained, Set.copyOf(reader.receive(retained.size())));
        reader.disconnect();

        wanted = 3;
        existing = 3;
        cluster.start();
        others.forEach(
                node ->
                        node.await(
                                "it held replicas again",
                                () -> node.metricOrZero("carillon_shards_held") == Cluster.SHARDS));
    }

    private HttpServer api() throws IOException {
        HttpServer api = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        api.createContext(
                "/apis/apps/v1/namespaces/iot/statefulsets/node/scale",
                exchange -> {
                    try (exchange) {
                        exchange.sendResponseHeaders(200, 0);
                        exchange.getResponseBody()
                                .write(
                                        "{\"spec\":{\"replicas\":%d},\"status\":{\"replicas\":%d}}"
                                                .formatted(wanted, existing)
                                                .getBytes(UTF_8));
                    }
                });
        api.start();
        return api;
    }
}
