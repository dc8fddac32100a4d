/** The program {@code scale}: how work spreads over nodes and threads. */
@NullMarked
package io.carillon.scalebench;

import org.jspecify.annotations.NullMarked;
