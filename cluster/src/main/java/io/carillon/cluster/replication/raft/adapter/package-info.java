/** Runs MicroRaft on a shard's loop, and guards against the faults of its release. */
@NullMarked
package io.carillon.cluster.replication.raft.adapter;

import org.jspecify.annotations.NullMarked;
