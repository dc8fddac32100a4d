/**
 * Sends publications to shards and to other nodes.
 *
 * <p>Start with {@link io.carillon.peers.publish.PublishDispatcher}, which decides, in order, which
 * node gets what. Each part for a shard, or for a node's transient subscribers, is a {@code
 * PendingDelivery}, and stays in its {@code DeliveryStream} until it is acknowledged. {@code
 * DeliverySender} sends it to the current receiver, and again if the shard's leader changes. {@link
 * io.carillon.peers.publish.PeerPublishReceiver} is the receiving side.
 */
@NullMarked
package io.carillon.peers.publish;

import org.jspecify.annotations.NullMarked;
