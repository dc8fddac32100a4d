/** A blocking MQTT client for tools. */
@NullMarked
package io.carillon.net.client;

import org.jspecify.annotations.NullMarked;
