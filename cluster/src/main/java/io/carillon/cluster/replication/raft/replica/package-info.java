/** One replica of a shard in one generation: appending, leading and transferring leadership. */
@NullMarked
package io.carillon.cluster.replication.raft.replica;

import org.jspecify.annotations.NullMarked;
