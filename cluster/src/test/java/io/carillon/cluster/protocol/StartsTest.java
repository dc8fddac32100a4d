package io.carillon.cluster.protocol;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.carillon.cluster.NodeId;
import org.junit.jupiter.api.Test;

class StartsTest {
    private static final NodeId A = new NodeId("a");
    private final Starts starts = new Starts();

    @Test
    void aStartIsOfItsNodeWhileItIsAMember() {
        assertEquals(Starts.UNKNOWN, starts.of(A));
        starts.joined(A, -5);
        assertEquals(-5, starts.of(A));
        assertEquals(A, starts.node(-5));
        assertNull(starts.node(-6));
        starts.left(A, -5);
        assertEquals(Starts.UNKNOWN, starts.of(A));
        assertNull(starts.node(-5));
    }

    @Test
    void theStartsOfTheLastDeparturesAreKept() {
        for (int i = 0; i <= 256; i++) {
            starts.joined(new NodeId("n" + i), -1 - i);
            starts.left(new NodeId("n" + i), -1 - i);
        }

        assertNull(starts.departedNode(-1));
        assertEquals(new NodeId("n1"), starts.departedNode(-2));
        starts.joined(new NodeId("n1"), -500);
        assertNull(starts.departedNode(-2));
    }

    @Test
    void theNextStartStaysThoughTheFormerLeavesLater() {
        starts.joined(A, -5);
        starts.joined(A, -6);
        starts.left(A, -5);
        assertEquals(-6, starts.of(A));
        assertNull(starts.node(-5));
    }
}
