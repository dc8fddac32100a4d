package io.carillon.session;

import io.carillon.mqtt.packet.Packet;

/**
 * Notified of packets and drops. One exists only while an operator traces clients or asks for the
 * busiest ones. Called on event loops and shard loops, so it must not block.
 */
public interface Watcher {
    /** Identifies a client to a watcher. Both values are computed on demand. */
    interface Party {
        String clientId();

        /** Returns the connection's HOST:PORT, or an empty string if it is unknown. */
        String address();
    }

    /**
     * Called when a client's packet has arrived and is not handled yet, or when a packet has been
     * written to it.
     *
     * @param received true for an incoming packet
     */
    void packet(Party client, boolean received, Packet packet);

    void decided(Party client, DropRecord drop);
}
