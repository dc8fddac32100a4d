/** Clients that follow MQTT whatever happens to the brokers, and record what they see. */
@NullMarked
package io.carillon.check.load;

import org.jspecify.annotations.NullMarked;
