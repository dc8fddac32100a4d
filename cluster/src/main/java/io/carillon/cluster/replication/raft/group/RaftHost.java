package io.carillon.cluster.replication.raft.group;

import io.carillon.cluster.NodeId;
import io.carillon.loop.Loop;
import io.carillon.storage.Store;
import java.time.InstantSource;

/**
 * The environment of a {@link RaftLog}.
 *
 * @param store of this node; has to have {@code RaftLog.SPACE}
 * @param clock goes forward evenly, whatever people do to the time of day; any thread
 * @param committer where the disk is waited for
 * @param background for long reads: logs at startup, and states that are compared
 * @param seed of all that is random: disk ids, election timeouts
 */
public record RaftHost(
        NodeId node,
        Store store,
        RaftTransport transport,
        InstantSource clock,
        Loop committer,
        Loop background,
        long seed) {}
