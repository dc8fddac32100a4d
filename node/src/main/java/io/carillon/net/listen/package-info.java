/**
 * Accepts clients: event loops, listening sockets, TLS and WebSocket. Whatever the transport, a
 * listener provides a channel that carries plain MQTT bytes as {@code ByteBuf}s in both directions.
 *
 * <p>{@link io.carillon.net.listen.Listeners} binds all listeners or none. From the network
 * upwards, an accepted channel's pipeline has: behind a proxy, {@code ProxyHeader} until the header
 * is read; with TLS, {@code ClientHelloHandler} (replaced by {@code SslHandler}) and {@code
 * TlsOutcome}; with WebSocket, {@code HttpServerCodec} and {@code WebSocketGate} (replaced by
 * {@code WebSocketBytes}); and then the connection.
 */
@NullMarked
package io.carillon.net.listen;

import org.jspecify.annotations.NullMarked;
