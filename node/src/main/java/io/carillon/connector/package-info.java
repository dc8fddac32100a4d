/**
 * The definitions of sinks, bridges and work queues, from the configuration and the metadata store.
 */
@NullMarked
package io.carillon.connector;

import org.jspecify.annotations.NullMarked;
