package io.carillon.shard.will;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;

/** For how long, and of how many connections, it is known that their wills went out. */
class EndedConnectionsTest {
    private final EndedConnections endedConnections = new EndedConnections();

    @Test
    void aConnectionIsKnownUntilItsRowIsNotKeptAnyLonger() {
        endedConnections.add(7);
        assertEquals(List.of(), endedConnections.takeOver(Long.MAX_VALUE), "its will is under way");
        assertTrue(endedConnections.has(7));
        endedConnections.keep(7, 70, 1_000);
        assertEquals(List.of(), endedConnections.takeOver(999 + EndedConnections.KEPT_TICKS));
        assertTrue(endedConnections.has(7));
        assertEquals(List.of(70L), endedConnections.takeOver(1_000 + EndedConnections.KEPT_TICKS));
        assertFalse(endedConnections.has(7));
    }

    @Test
    void theOldestAreForgottenFirst() {
        for (int i = 1; i <= EndedConnections.KEPT_MAX + 2; i++) {
            endedConnections.keep(i, 10L * i, i);
        }
        assertEquals(List.of(10L, 20L), endedConnections.takeOver(0));
        assertFalse(endedConnections.has(2));
        assertTrue(endedConnections.has(3));
    }

    @Test
    void connectionsWithoutANameAndThoseThatSaidGoodbyeAreNot() {
        endedConnections.add(0);
        assertFalse(endedConnections.has(0));
        endedConnections.add(7);
        endedConnections.remove(7);
        assertFalse(endedConnections.has(7));
    }
}
