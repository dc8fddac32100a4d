/**
 * Decodes and encodes packets for MQTT 3.1, 3.1.1 and 5.0, on both sides of a connection. {@link
 * io.carillon.mqtt.codec.PacketDecoder} and {@link io.carillon.mqtt.codec.PacketEncoder} each
 * belong to one connection and its event loop; the other classes are their parts. A decoded packet
 * has passed every check that needs no session state.
 */
@NullMarked
package io.carillon.mqtt.codec;

import org.jspecify.annotations.NullMarked;
