package io.carillon.net.listen;

import io.carillon.config.listener.ListenerConfig;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;

/** Creates the MQTT handler for an accepted channel. */
@FunctionalInterface
public interface ConnectionHandlers {
    /**
     * Creates a channel's handler, which reads and writes plain MQTT as {@code ByteBuf}s. It is in
     * the pipeline from the start, so the TLS and WebSocket handshakes below it count towards its
     * CONNECT timeout. Called on the channel's event loop.
     */
    ChannelHandler create(ListenerConfig listener, Channel channel);

    /**
     * True while new TLS handshakes would only add to the clients that wait for admission. Any
     * thread.
     */
    default boolean isBacklogged() {
        return false;
    }

    /** Closes a connection that is overdue with its CONNECT; false if there is none. Any thread. */
    default boolean evictStalled() {
        return false;
    }
}
