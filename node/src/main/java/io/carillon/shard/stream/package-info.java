/** The partitions of streams in a shard: their log, topic index and retention. */
@NullMarked
package io.carillon.shard.stream;

import org.jspecify.annotations.NullMarked;
