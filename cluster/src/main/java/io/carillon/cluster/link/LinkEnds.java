package io.carillon.cluster.link;

import io.carillon.cluster.link.inbound.PeerHandler;
import io.carillon.cluster.link.peer.PeerListener;

/** The consumers of one lane's messages and link events. */
public record LinkEnds(PeerHandler handler, PeerListener listener) {}
