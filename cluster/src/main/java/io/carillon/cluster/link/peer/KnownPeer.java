package io.carillon.cluster.link.peer;

import io.carillon.cluster.link.frame.LinkIdentity;

/**
 * A node's record of a peer that has dialed it.
 *
 * @param holdsName whether the peer is or was recently connected, which reserves its name
 */
public record KnownPeer(LinkIdentity identity, long series, long attempt, boolean holdsName) {}
