/**
 * The cluster's members, its quorum, and the maps that all nodes share. Only this package uses
 * Hazelcast, and it exposes none of its types.
 *
 * <p>{@link io.carillon.cluster.membership.ClusterMember} joins and leaves, and {@link
 * io.carillon.cluster.membership.Members} lists the members. In a {@link
 * io.carillon.cluster.membership.SharedMap} each node writes its own part and follows the others'.
 * In a {@link io.carillon.cluster.membership.LookupMap} it looks up single entries of theirs.
 */
@NullMarked
package io.carillon.cluster.membership;

import org.jspecify.annotations.NullMarked;
