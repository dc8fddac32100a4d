/** Tracks the leaders of shards, opens replicas, and paces leadership transfers. */
@NullMarked
package io.carillon.node.cluster.leaders;

import org.jspecify.annotations.NullMarked;
