/**
 * Replicates shard logs across nodes. Each shard has a Raft group; all groups of a node share one
 * store and its syncs. Only this package and its subpackages import MicroRaft.
 *
 * <p>Start with {@link io.carillon.cluster.replication.raft.RaftLog}, then read {@code
 * ShardReplica}, which describes a turn.
 */
@NullMarked
package io.carillon.cluster.replication.raft;

import org.jspecify.annotations.NullMarked;
