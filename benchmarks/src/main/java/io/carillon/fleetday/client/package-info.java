/** The devices and backends of the fleet. They all run on one event loop. */
@NullMarked
package io.carillon.fleetday.client;

import org.jspecify.annotations.NullMarked;
