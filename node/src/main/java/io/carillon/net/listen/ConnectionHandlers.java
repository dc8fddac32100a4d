package io.carillon.net.listen;

import io.carillon.config.listener.ListenerConfig;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;

/** Makes the handler that speaks MQTT on an accepted channel. */
@FunctionalInterface
public interface ConnectionHandlers {
    /**
     * The handler of a channel; it reads and writes {@code ByteBuf}s of plain MQTT. It is in the
     * pipeline from the start: TLS and WebSocket handshakes go on below it, within its own time
     * limit for CONNECT. On the channel's event loop.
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
