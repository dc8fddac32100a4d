package io.carillon.cluster.ownership;

import io.carillon.cluster.Epoch;
import io.carillon.cluster.NodeId;
import io.carillon.cluster.ShardId;

/**
 * A planned leadership transfer.
 *
 * @param fence the epoch in which {@code from} leads; the transfer is invalid in any other
 */
public record Transfer(ShardId shard, Epoch fence, NodeId from, NodeId to) {}
