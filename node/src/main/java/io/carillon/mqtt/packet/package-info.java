/**
 * MQTT control packets as immutable records of one sealed interface, with their reason codes,
 * topics and filters. Depends only on {@code java.*}.
 */
@NullMarked
package io.carillon.mqtt.packet;

import org.jspecify.annotations.NullMarked;
