/** Checks that client libraries reconnect with their defaults. */
@NullMarked
package io.carillon.apps.reconnect;

import org.jspecify.annotations.NullMarked;
