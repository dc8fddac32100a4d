package io.carillon.api.problem;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.carillon.api.between.NodeDescription;
import io.carillon.api.v1.Cluster;
import io.carillon.api.v1.Node;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The warnings of a cluster, from its nodes' descriptions. */
final class ProblemListTest {
    private final Cluster.Builder cluster = Cluster.newBuilder().setSize(3).setHasMajority(true);
    private final List<NodeDescription> nodes = new ArrayList<>();

    @Test
    void aDrainedNodeAndOneRecentBackupAreHealthy() {
        add(Node.State.READY, 1, 0);
        add(Node.State.READY, 99_000, 0);
        add(Node.State.DRAINED, 0, 0);
        assertEquals(List.of(), warnings());
    }

    @Test
    void equalWarningsAreMergedAndCriticalOnesComeFirst() {
        add(Node.State.READY, 1, 2);
        add(Node.State.READY, 0, 2);
        cluster.addZones("a").addZones("b");
        assertEquals(
                List.of(
                        "CarillonShardWithoutLeader[n0, n1]",
                        "CarillonNodesMissing[]",
                        "CarillonZoneLossRisk[]",
                        "CarillonBackupStale[]"),
                warnings());
    }

    @Test
    void aLostQuorumHidesItsConsequences() {
        add(Node.State.NOT_READY, 0, 16);
        add(Node.State.UNREACHABLE, 0, 0);
        cluster.setHasMajority(false);
        assertEquals(List.of("CarillonNoMajority[]"), warnings());
    }

    private void add(Node.State state, long backup, int leaderless) {
        Node node = Node.newBuilder().setName("n" + nodes.size()).setState(state).build();
        cluster.addNodes(node);
        nodes.add(
                NodeDescription.newBuilder()
                        .setNode(node)
                        .setLastBackupSeconds(backup)
                        .setLeaderlessShards(leaderless)
                        .build());
    }

    private List<String> warnings() {
        return ProblemList.addTo(cluster, nodes, Instant.ofEpochSecond(100_000))
                .getWarningsList()
                .stream()
                .map(each -> each.getId() + each.getNodesList())
                .toList();
    }
}
