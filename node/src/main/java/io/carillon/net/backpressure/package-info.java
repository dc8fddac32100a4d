/** Decides when a node stops reading from publishers. */
@NullMarked
package io.carillon.net.backpressure;

import org.jspecify.annotations.NullMarked;
