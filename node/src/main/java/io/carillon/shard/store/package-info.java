/** The stored form of a shard: its journal, its rows and keys, and the queues on disk. */
@NullMarked
package io.carillon.shard.store;

import org.jspecify.annotations.NullMarked;
