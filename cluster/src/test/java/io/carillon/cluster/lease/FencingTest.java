package io.carillon.cluster.lease;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class FencingTest {
    private final LeaseNode leader = new LeaseNode("a", 1);
    private final LeaseNode healthy = new LeaseNode("b", 1);
    private final LeaseNode silent = new LeaseNode("c", 1);
    private final List<LeaseNode> all = List.of(leader, healthy, silent);

    @BeforeEach
    void holdLeases() {
        leader.counts(healthy, silent);
        healthy.counts(leader, silent);
        silent.counts(leader, healthy);
        passSecond();
        all.forEach(LeaseNode::resume);
    }

    @Test
    void aNodeCountsAsFencedOnlyOnceItsLeaseHasEnded() {
        for (int i = 0; i < 8; i++) {
            assertFalse(fence(silent) && silent.lease.isHeld());
            passSecond();
        }
        assertTrue(fence(silent));
        assertTrue(leader.lease.isHeld() && healthy.lease.isHeld());
        for (int i = 0; i < 4; i++) {
            passSecond();
        }
        silent.resume();
        assertTrue(silent.lease.isHeld(), "the fence ends when it is not renewed");
    }

    @Test
    void fencingNeverCostsTheQuorum() {
        for (int i = 0; i < 20; i++) {
            fence(silent);
            assertFalse(fence(healthy));
            passSecond();
        }
        assertTrue(healthy.lease.isHeld());
    }

    private boolean fence(LeaseNode node) {
        AtomicBoolean fenced = new AtomicBoolean();
        leader.run(() -> fenced.set(leader.lease.fence(node.id)));
        return fenced.get();
    }

    private void passSecond() {
        all.forEach(node -> node.passes(1_000));
        all.forEach(from -> all.stream().filter(to -> !to.equals(from)).forEach(from::beat));
    }
}
