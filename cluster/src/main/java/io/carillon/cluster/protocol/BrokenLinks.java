package io.carillon.cluster.protocol;

import io.carillon.cluster.NodeId;
import io.carillon.cluster.messaging.PeerMessageDispatcher;
import io.carillon.loop.Loop;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Reports a broken link, and repeats that while it stays down: a last heartbeat on the peer's own
 * connection may undo the first report. On the cluster loop.
 */
public final class BrokenLinks {
    private static final long REPEAT_MILLIS = 500;
    private static final int REPEATS = 8;

    private final Loop loop;
    private final Consumer<NodeId> unreachable;
    private final Map<NodeId, Loop.Timer> timers = new HashMap<>();

    private BrokenLinks(Loop loop, Consumer<NodeId> unreachable) {
        this.loop = loop;
        this.unreachable = unreachable;
    }

    public static void watch(
            Loop loop, PeerMessageDispatcher dispatcher, Consumer<NodeId> unreachable) {
        BrokenLinks links = new BrokenLinks(loop, unreachable);
        dispatcher.onDown(peer -> links.report(peer, REPEATS));
        dispatcher.onUp(links::cancel);
    }

    private void report(NodeId peer, int repeats) {
        cancel(peer);
        unreachable.accept(peer);
        if (repeats > 0) {
            timers.put(peer, loop.schedule(REPEAT_MILLIS, () -> report(peer, repeats - 1)));
        }
    }

    private void cancel(NodeId peer) {
        Loop.Timer timer = timers.remove(peer);
        if (timer != null) {
            timer.cancel();
        }
    }
}
