/** The messages between replicas, and their encoding. */
@NullMarked
package io.carillon.cluster.replication.raft.message;

import org.jspecify.annotations.NullMarked;
