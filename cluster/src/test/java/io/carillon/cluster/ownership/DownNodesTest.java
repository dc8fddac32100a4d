package io.carillon.cluster.ownership;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.carillon.cluster.NodeId;
import java.util.Set;
import org.junit.jupiter.api.Test;

class DownNodesTest {
    private static final Set<NodeId> DOWN = Set.of(new NodeId("a"));

    @Test
    void theTimeRestartsWhenTheNodeWasBack() {
        DownNodes nodes = new DownNodes(100);
        assertEquals(Set.of(), nodes.overdue(0, DOWN));
        assertEquals(Set.of(), nodes.overdue(50, Set.of()));
        assertEquals(Set.of(), nodes.overdue(60, DOWN));
        assertEquals(Set.of(), nodes.overdue(159, DOWN));
        assertEquals(DOWN, nodes.overdue(160, DOWN));
    }

    @Test
    void zeroMeansNever() {
        DownNodes nodes = new DownNodes(0);
        assertEquals(Set.of(), nodes.overdue(0, DOWN));
        assertEquals(Set.of(), nodes.overdue(Long.MAX_VALUE, DOWN));
    }
}
