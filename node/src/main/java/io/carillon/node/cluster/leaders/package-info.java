/** Tracks the leaders of shards, opens this node's replicas, and hands leaderships over. */
@NullMarked
package io.carillon.node.cluster.leaders;

import org.jspecify.annotations.NullMarked;
