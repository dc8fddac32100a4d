package io.carillon.cluster.ownership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ZoneToleranceTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
            abc    | 3 | 0 | ''
            aabbc  | 3 | 0 | ''
            aabbcc | 5 | 0 | ''
            ---    | 3 | 0 | no node has a zone; set cluster.zone
            ab-    | 3 | 0 | nodes [node-2] have no zone; set cluster.zone
            aab    | 3 | 0 | losing zone a leaves 1 of 3 nodes, which is no quorum; run nodes in at least three zones
            aabc   | 3 | 0 | losing zone a leaves 2 of 4 nodes, which is no quorum; add nodes to the other zones
            aabbcc | 3 | 1 | losing zone a leaves 3 of 6 nodes, which is no quorum; start or remove the nodes that are down
            abc    | 2 | 0 | losing zone a leaves 8 of 12 shards without quorum; each shard needs three replicas: check cluster.replicas
            """)
    void namesTheRisk(String zones, int replicas, int down, String first) {
        List<NodePlacement> nodes = Cases.inZones(zones);
        List<Ownership> shards = Cases.led(ShardMap.place(12, replicas, nodes), Cases.random(1));
        ZoneTolerance tolerance =
                ZoneTolerance.of(nodes.size(), nodes.subList(0, nodes.size() - down), 12, shards);
        assertEquals(first, tolerance.risks().stream().findFirst().orElse(""));
    }

    @Test
    void replicasMustBeKnownSpreadAndInSync() {
        List<NodePlacement> nodes = Cases.inZones("aabbcc");
        Ownership spread = Cases.led(0, 1, 0, 0, 2, 4);
        Ownership lagging =
                new Ownership(
                        spread.shard(),
                        spread.epoch(),
                        Ownership.FIRST_OF_LEADER,
                        Cases.node(0),
                        spread.voters(),
                        Set.of(Cases.node(2)));
        assertEquals(
                List.of(
                        "losing zone a leaves 1 of 1 shards without quorum; wait until replicas have moved and are in sync"),
                ZoneTolerance.of(6, nodes, 1, List.of(Cases.led(0, 1, 0, 0, 1, 2))).risks());
        assertEquals(2, ZoneTolerance.of(6, nodes, 1, List.of(lagging)).risks().size());
        assertFalse(ZoneTolerance.of(6, nodes, 2, List.of(spread)).survivesZoneLoss());
    }
}
