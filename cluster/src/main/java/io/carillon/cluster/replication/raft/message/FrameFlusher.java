package io.carillon.cluster.replication.raft.message;

import io.carillon.cluster.NodeId;
import io.carillon.cluster.ShardId;
import io.carillon.cluster.replication.raft.group.RaftTransport;
import io.carillon.loop.Loop;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Decides when a loop's frames are flushed. An idle loop flushes once for all its groups, which
 * wakes the network thread only once. A busy loop flushes at once, so that frames don't wait for
 * its other tasks.
 */
public final class FrameFlusher {
    private final RaftTransport transport;
    private final Set<Loop> waiting = ConcurrentHashMap.newKeySet();

    public FrameFlusher(RaftTransport transport) {
        this.transport = transport;
    }

    /** Sends a frame of a group, as {@link RaftTransport#send}. On the group's loop. */
    public void send(NodeId to, ShardId shard, long generation, byte[] frame) {
        transport.send(to, shard, generation, frame);
    }

    /** Flushes the frames sent on this loop, now or at the end of the turn. */
    public void soon(Loop loop) {
        if (loop.pending() > 0) {
            transport.flush();
        } else if (waiting.add(loop)) {
            loop.atTurnEnd(() -> leave(loop));
        }
    }

    /** Flushes now if a flush is pending. Called on the loop. */
    public void leave(Loop loop) {
        if (waiting.remove(loop)) {
            transport.flush();
        }
    }
}
