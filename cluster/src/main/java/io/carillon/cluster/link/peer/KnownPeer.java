package io.carillon.cluster.link.peer;

import io.carillon.cluster.link.frame.LinkIdentity;

/**
 * A node's record of a peer that has dialled it.
 *
 * @param holdsName whether it is connected, or was until a moment ago: its name is its own then
 */
public record KnownPeer(LinkIdentity identity, long series, long attempt, boolean holdsName) {}
