/**
 * Announces this node's subscriptions to other nodes, and keeps theirs in this node's topic trie.
 *
 * <p>Start with {@link io.carillon.peers.route.Routes}. The trie tells {@code Outgoing} about each
 * party's first and last subscription to a filter. Transient subscribers are announced as this
 * node's, and durable ones as their shard's. In the other direction, {@code Incoming} keeps proxies
 * in the trie: a {@link io.carillon.peers.route.PeerNode} for another node's transient subscribers,
 * and a {@link io.carillon.peers.route.RemoteShard} for a shard that another node leads.
 *
 * <p>No route is missing during a leader change. A new leader removes the proxy only after its
 * sessions are in the trie and it announces them, and a former leader removes its sessions only
 * after the proxy is there. In between, both match, and the dispatcher uses {@code
 * DeliveryLoops.shardOf} to treat them as one.
 */
@NullMarked
package io.carillon.peers.route;

import org.jspecify.annotations.NullMarked;
