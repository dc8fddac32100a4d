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
    void theNextStartStaysThoughTheFormerLeavesLater() {
        starts.joined(A, -5);
        starts.joined(A, -6);
        starts.left(A, -5);
        assertEquals(-6, starts.of(A));
        assertNull(starts.node(-5));
    }
}
