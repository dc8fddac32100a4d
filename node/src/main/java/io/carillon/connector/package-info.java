/** The definitions of sinks and bridges, from the configuration and the metadata store. */
@NullMarked
package io.carillon.connector;

import org.jspecify.annotations.NullMarked;
