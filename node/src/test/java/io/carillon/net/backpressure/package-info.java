/** Tests of backpressure. */
@NullMarked
package io.carillon.net.backpressure;

import org.jspecify.annotations.NullMarked;
