package io.carillon.cluster.protocol;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.carillon.cluster.DiskId;
import io.carillon.cluster.Incarnation;
import io.carillon.cluster.NodeId;
import io.carillon.cluster.membership.HostPort;
import io.carillon.cluster.membership.Peer;
import io.carillon.loop.ManualClock;
import io.carillon.loop.ManualLoop;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** A node that has left may still be serving, so the handling of its departure waits. */
class DepartedNodesTest {
    private static final NodeId NODE = new NodeId("n1");
    private static final DiskId DISK = new DiskId(0, 7);

    private final ManualLoop loop = new ManualLoop("link", new ManualClock(0));
    private final List<Runnable> untilLeaseIsOver = new ArrayList<>();
    private final List<Consumer<Boolean>> asked = new ArrayList<>();
    private final List<String> seen = new ArrayList<>();
    private final List<NodeId> forgotten = new ArrayList<>();
    private final LiveIncarnations incarnations = new LiveIncarnations();
    private final DepartedNodes departed =
            new DepartedNodes(
                    _ -> () -> seen.add("over"),
                    (_, told) -> asked.add(told),
                    (_, task) -> untilLeaseIsOver.add(task),
                    node -> seen.add(node + " has ended"),
                    forgotten::add,
                    incarnations);
    private final Peer first = peer(1);

    private static Peer peer(int boot) {
        return new Peer(
                NODE,
                new Incarnation(DISK, boot, boot * 1_000L),
                new HostPort("n1.example.org", 7701),
                "",
                Instant.EPOCH,
                1,
                0);
    }

    private boolean isThere(Peer peer) {
        long source = LiveIncarnations.source(peer.incarnation());
        return incarnations.has(LiveIncarnations.firstConnection(source) + 1);
    }

    private void run(Runnable task) {
        loop.execute(task);
        loop.runUntilIdle();
        assertEquals(0, loop.failures());
    }

    private void leaves() {
        run(() -> departed.joined(first));
        run(() -> departed.left(first));
        assertEquals(List.of(), seen);
        assertTrue(isThere(first));
    }

    private void leaseIsOver() {
        run(() -> List.copyOf(untilLeaseIsOver).forEach(Runnable::run));
    }

    @Test
    void aSilentNodeIsAwaitedUntilItsLeaseEnds() {
        leaves();
        run(() -> asked.getFirst().accept(false));
        assertEquals(List.of(), seen);
        leaseIsOver();
        assertEquals(List.of("over"), seen);
        assertFalse(isThere(first));
    }

    @Test
    void leavingAgainDoesNotEndTheWait() {
        leaves();
        leaves();
        leaseIsOver();
        assertEquals(List.of("over", "over"), seen);
    }

    @Test
    void whoseProcessHasEndedIsNot() {
        leaves();
        run(() -> asked.getFirst().accept(true));
        assertEquals(List.of("n1 has ended", "over"), seen);
        assertFalse(isThere(first));
        leaseIsOver();
        assertEquals(List.of("n1 has ended", "over"), seen);
    }

    @Test
    void aRestartedNodesFormerIncarnationHasEnded() {
        leaves();
        run(() -> departed.joined(peer(2)));
        assertEquals(List.of("over"), seen);
        assertFalse(isThere(first));
        assertTrue(isThere(peer(2)));
    }

    @Test
    void aReturningNodeStaysPresent() {
        leaves();
        run(() -> departed.joined(first));
        assertEquals(List.of(), seen);
        leaseIsOver();
        assertEquals(List.of("over"), seen);
        assertTrue(isThere(first));
    }

    /** Without its routes, messages would be acknowledged that its subscribers never get. */
    @Test
    void aNodeThatHasRejoinedKeepsItsRoutesUntilItLeavesAgain() {
        leaves();
        run(() -> departed.joined(first));
        run(untilLeaseIsOver.getLast());
        assertEquals(List.of("over"), seen);
        assertEquals(List.of(), forgotten);

        run(() -> departed.left(first));
        run(untilLeaseIsOver.getLast());
        assertEquals(List.of(NODE), forgotten);
    }

    @Test
    void aRestartedNodeLosesItsFormerRoutes() {
        leaves();
        run(() -> departed.joined(peer(2)));
        assertEquals(List.of(NODE), forgotten);
    }
}
