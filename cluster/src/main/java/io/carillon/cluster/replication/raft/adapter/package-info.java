/** Runs MicroRaft on a shard's loop, and works around the bugs of its release. */
@NullMarked
package io.carillon.cluster.replication.raft.adapter;

import org.jspecify.annotations.NullMarked;
