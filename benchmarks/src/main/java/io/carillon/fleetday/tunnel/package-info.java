/** Carries many virtual connections over one socket, because a process has few file descriptors. */
@NullMarked
package io.carillon.fleetday.tunnel;

import org.jspecify.annotations.NullMarked;
