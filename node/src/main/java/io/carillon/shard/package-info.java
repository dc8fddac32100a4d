/**
 * Each shard owns a share of the client IDs and retained topics. It decides which connection is
 * attached, and holds the durable sessions and retained messages. A shard runs on one loop, and
 * changes its state by appending records to its log.
 */
@NullMarked
package io.carillon.shard;

import org.jspecify.annotations.NullMarked;
