/** The connection settings that bridges and sinks share. */
@NullMarked
package io.carillon.config.remote;

import org.jspecify.annotations.NullMarked;
