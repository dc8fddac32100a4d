package io.carillon.net.listen;

import io.carillon.config.listener.ListenerConfig;
import io.netty.channel.ChannelHandler;

/** Creates the handler for a datagram listener's socket. */
@FunctionalInterface
public interface DatagramHandlers {
    /**
     * Creates the socket's handler, which reads and writes {@code DatagramPacket}s.
     *
     * @param connections a sharable handler to add to each client's own channel; it admits the
     *     client and builds its pipeline, as for an accepted socket
     */
    ChannelHandler create(ListenerConfig listener, ChannelHandler connections);
}
