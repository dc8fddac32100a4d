/** A group's log and state on disk: writing, syncing, applying and recovering them. */
@NullMarked
package io.carillon.cluster.replication.raft.store;

import org.jspecify.annotations.NullMarked;
