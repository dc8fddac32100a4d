/** Patterns of real MQTT applications. */
@NullMarked
package io.carillon.apps.scenario;

import org.jspecify.annotations.NullMarked;
