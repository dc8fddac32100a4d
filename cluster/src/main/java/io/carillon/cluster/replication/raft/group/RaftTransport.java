package io.carillon.cluster.replication.raft.group;

import io.carillon.cluster.NodeId;
import io.carillon.cluster.ShardId;

/**
 * Carries frames between a shard's replicas. It may lose, delay, duplicate and reorder them,
 * because the replicas retransmit. The receiving side passes them to {@code RaftLog.received}.
 */
public interface RaftTransport {

    /**
     * Sends the frame, best effort, and takes ownership of it. It may be buffered until {@link
     * #flush}, which follows soon. Must not block. Called on any thread, usually on the shard's
     * loop once per peer and turn.
     */
    void send(NodeId to, ShardId shard, long generation, byte[] frame);

    /** Flushes the frames that this thread has sent. Costs nothing if there are none. */
    default void flush() {}
}
