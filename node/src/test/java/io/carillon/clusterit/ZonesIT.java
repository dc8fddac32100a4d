package io.carillon.clusterit;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.carillon.e2e.broker.Names;
import io.carillon.recovery.Traffic;
import io.carillon.testing.Carillonctl;
import io.carillon.testing.WithOwnNodes;
import io.carillon.testing.cluster.Cluster;
import io.carillon.testing.cluster.ClusterNode;
import io.carillon.testing.cluster.Loopback;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Six nodes in three availability zones. */
@WithOwnNodes
@Order(4)
@Tag("cluster")
@Tag("soak")
final class ZonesIT {
    private static final String SURVIVES = "carillon_cluster_survives_zone_loss";

    @TempDir Path folder;
    @AutoClose private final NodeClients clients = new NodeClients();

    @Test
    void replicasMoveIntoZonesAndSurviveTheLossOfOne() throws Exception {
        try (Cluster cluster = new Cluster(folder.resolve("zones"), Loopback.hosts(6), List.of())) {
            try {
                // When the last node changes to zone c, its shards have two replicas there.
                for (int i = 0; i < 6; i++) {
                    cluster.node(i).configure(List.of("cluster.zone=" + "aabbca".charAt(i)));
                }
                cluster.start();
                Kept kept = new Kept(cluster, clients, Names.topic());
                Traffic traffic = new Traffic(new LivingNodes(cluster.nodes()), 30);
                traffic.begin();
                correctZones(cluster);
                traffic.awaitAcknowledgements(30);
                loseZone(cluster);
                traffic.awaitAcknowledgements(30);
                traffic.end();
                traffic.check();
                kept.check();
            } catch (Throwable e) {
                System.err.println(cluster.outputs());
                throw e;
            }
        }
    }

    private void correctZones(Cluster cluster) {
        ClusterNode first = cluster.node(0);
        expectStatus(first, "losing zone a leaves 3 of 6 nodes");
        cluster.node(5).terminate();
        cluster.node(5).configure(List.of("cluster.zone=c"));
        cluster.start();
        first.await(
                "replicas were spread and balanced",
                () -> cluster.nodes().stream().allMatch(ZonesIT::isSettled));
        assertTrue(
                cluster.nodes().stream()
                        .anyMatch(node -> node.output().contains("to spread over zones")));
    }

    private static boolean isSettled(ClusterNode node) {
        return node.metric(SURVIVES) == 1
                && 2 * node.metric("carillon_shards_held") == Cluster.SHARDS;
    }

    private void loseZone(Cluster cluster) {
        ClusterNode first = cluster.node(0);
        List<ClusterNode> survivors = cluster.nodes().subList(0, 4);
        Sessions sessions = Sessions.connect(30, cluster.node(4), Names.topic());
        cluster.nodes().subList(4, 6).forEach(ClusterNode::kill);
        sessions.comeBack(survivors);
        first.await(
                "all shards had leaders",
                () ->
                        survivors.stream()
                                        .mapToDouble(node -> node.metric("carillon_shards_led"))
                                        .sum()
                                == Cluster.SHARDS);
        first.await("it missed the zone", () -> first.metric("carillon_cluster_zones") == 2);
        await().untilAsserted(
                        () -> {
                            assertEquals(
                                    "{\"status\":\"available\"}", first.clusterHealth().strip());
                            assertEquals(0, first.metric(SURVIVES));
                        });
        expectStatus(first, "losing zone a leaves 2 of 6 nodes");
    }

    private void expectStatus(ClusterNode node, String pattern) {
        Carillonctl ctl = new Carillonctl(node.adminAddress(), folder);
        await().untilAsserted(() -> ctl.expect(pattern, "cluster", "status"));
    }
}
