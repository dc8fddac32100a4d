/** The messages between replicas, and their bytes. */
@NullMarked
package io.carillon.cluster.replication.raft.message;

import org.jspecify.annotations.NullMarked;
