/** MQTT over WebSocket: the HTTP handshake and the frames. */
@NullMarked
package io.carillon.net.listen.websocket;

import org.jspecify.annotations.NullMarked;
