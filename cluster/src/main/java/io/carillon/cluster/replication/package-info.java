/**
 * The log of a shard: records are appended under an epoch, and reported as committed in order. On a
 * standalone node it is a group commit on the local store.
 */
@NullMarked
package io.carillon.cluster.replication;

import org.jspecify.annotations.NullMarked;
