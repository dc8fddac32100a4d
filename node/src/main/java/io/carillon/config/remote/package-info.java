/** The settings that bridges and sinks share: how they reach another server. */
@NullMarked
package io.carillon.config.remote;

import org.jspecify.annotations.NullMarked;
