package io.carillon.cluster.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.carillon.cluster.NodeId;
import java.util.Set;
import org.junit.jupiter.api.Test;

class RosterTest {
    private final Roster two = Roster.empty(1).including(Set.of(node(1), node(2)));

    @Test
    void concurrentChangesMergeInAnyOrder() {
        Roster removed = two.with(node(2), Roster.State.REMOVED);
        Roster grown = two.with(node(3), Roster.State.MEMBER).completed();
        assertEquals(removed.merge(grown), grown.merge(removed));
        assertEquals(Set.of(node(1), node(3)), removed.merge(grown).members());
        assertEquals(removed.merge(grown), Roster.decode(removed.merge(grown).encode()));
    }

    @Test
    void onlyALaterChangeUndoesARemoval() {
        Roster removed = two.with(node(2), Roster.State.REMOVED);
        assertEquals(removed, removed.including(Set.of(node(2))));
        assertEquals(
                two.members(), removed.with(node(2), Roster.State.MEMBER).merge(removed).members());
    }

    @Test
    void anotherClusterIsIgnored() {
        assertEquals(
                two, two.merge(Roster.empty(2).with(node(3), Roster.State.MEMBER).completed()));
    }

    @Test
    void onlyTheOldestRemovalsAreDropped() {
        Roster roster = two;
        for (int i = 0; i <= Roster.REMOVALS_MAX; i++) {
            roster = roster.with(node(3 + i), Roster.State.REMOVED);
        }
        assertEquals(two.members(), roster.members());
        assertEquals(Roster.REMOVALS_MAX, roster.leavingOrRemoved().size());
        assertFalse(roster.entries().containsKey(node(3)));
    }

    private static NodeId node(int number) {
        return new NodeId("n" + number);
    }
}
