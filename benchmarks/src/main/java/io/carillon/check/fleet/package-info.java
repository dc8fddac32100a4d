/** A fleet of devices with persistent sessions, so that faults hit realistic state. */
@NullMarked
package io.carillon.check.fleet;

import org.jspecify.annotations.NullMarked;
