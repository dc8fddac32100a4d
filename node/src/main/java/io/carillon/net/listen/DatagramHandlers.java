package io.carillon.net.listen;

import io.carillon.config.listener.ListenerConfig;
import io.netty.channel.ChannelHandler;

/** Makes the handler for the socket of a datagram listener. */
@FunctionalInterface
public interface DatagramHandlers {
    /**
     * The handler of the socket; it reads and writes {@code DatagramPacket}s.
     *
     * @param connections counts a client in and builds the pipeline of its connection, as for one
     *     that was accepted; to be added to a channel of its own for each client. Shared
     */
    ChannelHandler create(ListenerConfig listener, ChannelHandler connections);
}
