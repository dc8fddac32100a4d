/** Rewrites the rows of a backup for a new cluster with any number of shards. */
@NullMarked
package io.carillon.shard.reshard;

import org.jspecify.annotations.NullMarked;
