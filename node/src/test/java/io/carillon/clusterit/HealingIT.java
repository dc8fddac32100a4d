package io.carillon.clusterit;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.carillon.recovery.Traffic;
import io.carillon.testing.WithOwnNodes;
import io.carillon.testing.cluster.Cluster;
import io.carillon.testing.cluster.ClusterNode;
import io.carillon.testing.cluster.Loopback;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** With {@code cluster.replaceAfter}, five nodes survive two failures in turn. */
@WithOwnNodes
@Tag("soak")
final class HealingIT {
    private static final int SHARDS = 16;
    private static final int MESSAGES = 150;

    @TempDir Path folder;

    @Test
    void everyShardServesAfterTwoKills() throws Exception {
        try (Cluster cluster =
                new Cluster(
                        folder,
                        Loopback.hosts(5),
                        List.of("cluster.shards=" + SHARDS, "cluster.replaceAfter=10s"))) {
            try {
                cluster.start();
                Traffic traffic = new Traffic(new LivingNodes(cluster.nodes()), 50);
                traffic.begin();
                for (int survivors = 4; survivors >= 3; survivors--) {
                    traffic.awaitAcknowledgements(MESSAGES);
                    cluster.node(survivors).process().kill9();
                    awaitHealed(cluster.nodes().subList(0, survivors));
                }
                traffic.awaitAcknowledgements(MESSAGES);
                traffic.end();
                traffic.check();
            } catch (Throwable e) {
                System.err.println(cluster.outputs());
                throw e;
            }
        }
    }

    private static void awaitHealed(List<ClusterNode> nodes) {
        await("three replicas and a leader for each shard")
                .atMost(ClusterNode.DEADLINE.multipliedBy(2))
                .pollInterval(Duration.ofSeconds(1))
                .untilAsserted(
                        () -> {
                            assertEquals(3 * SHARDS, sum(nodes, "carillon_shards_held"));
                            assertEquals(0, sum(nodes, "carillon_shard_filling"));
                            assertEquals(SHARDS, sum(nodes, "carillon_shards_led"));
                        });
    }

    private static int sum(List<ClusterNode> nodes, String metric) {
        return nodes.stream()
                .flatMap(node -> node.series(metric).values().stream())
                .mapToInt(Double::intValue)
                .sum();
    }
}
