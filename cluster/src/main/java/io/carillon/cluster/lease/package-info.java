/**
 * Decides when a node may act on what it knows about the other nodes.
 *
 * <p>Read {@link io.carillon.cluster.lease.Lease} first: a node holds it while every node in its
 * {@link io.carillon.cluster.lease.View} has recently agreed to that view. {@link
 * io.carillon.cluster.lease.Promises} is the other side: what this node has agreed to, and until
 * when.
 */
@NullMarked
package io.carillon.cluster.lease;

import org.jspecify.annotations.NullMarked;
