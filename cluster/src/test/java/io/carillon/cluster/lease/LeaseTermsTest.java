package io.carillon.cluster.lease;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.carillon.cluster.FailureTimeout;
import io.carillon.loop.ManualLoop;
import io.carillon.storage.Space;
import io.carillon.storage.memory.MemoryStore;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Nodes with different failure timeouts, as during a rolling change. */
class LeaseTermsTest {
    private static final LeaseTerms LONG = LeaseTerms.of(new FailureTimeout(20_000));

    private final LeaseNode holder = new LeaseNode("a", 1, LONG);
    private final LeaseNode peer = new LeaseNode("b", 1, LONG);

    @Test
    void aLongTermAppliesOnceAllNodesHaveIt() {
        assertHeldFor(19_000, new LeaseNode("c", 1, LONG));
    }

    @Test
    void noLeaseOutlastsTheShortestPromise() {
        LeaseNode third = new LeaseNode("c", 1);
        assertHeldFor(4_750, third);
        assertEquals(20_000, third.lease.longestTermMillis());
    }

    @Test
    void aNodeRestartedWithAShorterTermHonorsItsEarlierPromises() {
        LeaseNode restarted = new LeaseNode("c", 2);
        restarted.run(() -> restarted.lease.inherit(20_000));
        restarted.counts(peer);
        peer.counts(restarted);
        restarted.passes(19_999);
        assertFalse(restarted.hears(peer, peer.say()));
        restarted.passes(1);
        assertTrue(restarted.hears(peer, peer.say()));
    }

    @Test
    void aLongTermIsStoredUntilItsPromisesHaveExpired() {
        Space space = new Space("cluster");
        MemoryStore first = new MemoryStore(List.of(space));
        ManualLoop loop = new ManualLoop("link");
        assertEquals(5_000, StoredLeaseTerm.replace(first, space, loop, 20_000));
        MemoryStore store = first.crash();
        assertEquals(20_000, StoredLeaseTerm.replace(store, space, loop, 5_000));
        loop.advanceMillis(19_999);
        assertEquals(20_000, StoredLeaseTerm.replace(store, space, loop, 5_000));
        loop.advanceMillis(1);
        assertEquals(5_000, StoredLeaseTerm.replace(store, space, loop, 5_000));
    }

    @Test
    void anUpgradedNodeReliesOnTheShortTermButPromisesAnOlderNodeTheFullOne() {
        LeaseNode older = new LeaseNode("c", 1, LONG);
        holder.upgraded.addAll(List.of(holder.id, peer.id));
        assertHeldFor(17_575, older);

        older.beat(holder);
        peer.beat(holder);
        assertEquals(20_000, holder.owes(older));
        assertEquals(18_500, holder.owes(peer));
    }

    private void assertHeldFor(long millis, LeaseNode third) {
        holder.counts(peer, third);
        peer.counts(holder, third);
        third.counts(holder, peer);
        holder.beat(peer);
        holder.beat(third);
        holder.resume();
        assertTrue(third.owes(holder) > millis);
        holder.passes(millis - 1);
        assertTrue(holder.lease.isHeld());
        holder.passes(1);
        assertFalse(holder.lease.isHeld());
    }
}
