/**
 * Reads retained messages from all shards, on whichever node leads them. Each request returns one
 * page, which can span all the shards that a node leads.
 */
@NullMarked
package io.carillon.peers.retained;

import org.jspecify.annotations.NullMarked;
