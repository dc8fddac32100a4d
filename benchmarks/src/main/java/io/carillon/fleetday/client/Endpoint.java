package io.carillon.fleetday.client;

import org.jspecify.annotations.Nullable;

/** Opens links to one listener of a running node. */
interface Endpoint {
    /**
     * Returns a link that already accepts packets, or null if the node's accept queue is full. The
     * session gets no call before this returns.
     */
    @Nullable Link open(Session session);
}
