package io.carillon.session;

import io.carillon.mqtt.packet.Packet;

/**
 * Hears of packets and decisions while somebody traces clients or wants to know the busiest; there
 * is none otherwise. Called by event loops and shards in the middle of their work: never blocks.
 */
public interface Watcher {
    /** A client as a watcher sees it. Both answers are made when asked for. */
    interface Party {
        String clientId();

        /** HOST:PORT of its connection; empty where that is not known. */
        String address();
    }

    /**
     * A packet of a client has come, and is not handled yet; or one was written to it.
     *
     * @param received true for the first
     */
    void packet(Party client, boolean received, Packet packet);

    void decided(Party client, DropRecord drop);
}
