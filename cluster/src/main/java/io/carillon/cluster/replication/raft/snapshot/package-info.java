/** Fills a replica from the leader's state, and compares the states of replicas. */
@NullMarked
package io.carillon.cluster.replication.raft.snapshot;

import org.jspecify.annotations.NullMarked;
