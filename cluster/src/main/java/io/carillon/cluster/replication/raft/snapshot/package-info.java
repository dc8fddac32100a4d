/** Snapshot transfers to replicas, and the consistency check between replicas. */
@NullMarked
package io.carillon.cluster.replication.raft.snapshot;

import org.jspecify.annotations.NullMarked;
