package io.carillon.apps;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.carillon.apps.run.Conditions;
import io.carillon.apps.run.Run;
import io.carillon.apps.run.Scenario;
import io.carillon.apps.scenario.Scenarios;
import io.carillon.testing.cluster.Cluster;
import io.carillon.testing.cluster.ClusterNode;
import io.carillon.testing.cluster.Loopback;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Gatherers;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two rounds of each scenario, without its limits for throughput and delay. */
@Tag("programs")
final class ApplicationSuiteIT {

    private static final int CONCURRENT_SCENARIOS = 3;

    @TempDir Path folder;

    @Test
    void oneNodeServesEveryApplication() {
        try (ClusterNode node = new ClusterNode("node", Loopback.host(), folder, List.of())) {
            node.launch();
            assertPass(List.of(node.awaitReady()));
        }
    }

    @Test
    @Tag("cluster")
    void threeNodesServeClientsOnDifferentNodes() {

        try (Cluster cluster = new Cluster(folder, Loopback.hosts(3), List.of())) {
            cluster.tolerateStalls().start().checkWhileCalm(() -> assertPass(cluster.nodes()));
        }
    }

    private static void assertPass(List<ClusterNode> nodes) {
        Conditions conditions =
                new Conditions(
                        nodes.stream().map(ClusterNode::mqtt).toList(),
                        Duration.ZERO,
                        Duration.ofMinutes(1),
                        null);
        assertEquals(
                List.of(),
                Scenarios.ALL.stream()
                        .gather(
                                Gatherers.mapConcurrent(
                                        CONCURRENT_SCENARIOS, each -> failure(each, conditions)))
                        .flatMap(Optional::stream)
                        .toList());
    }

    private static Optional<String> failure(Scenario scenario, Conditions conditions) {
        return Run.execute(scenario, conditions)
                .violation()
                .map(each -> scenario.name() + ": " + each.getMessage());
    }
}
