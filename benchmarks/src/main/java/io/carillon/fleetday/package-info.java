/**
 * Takes real node processes through a day of a large fleet, and checks every message and status.
 */
@NullMarked
package io.carillon.fleetday;

import org.jspecify.annotations.NullMarked;
