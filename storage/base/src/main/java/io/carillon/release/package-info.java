/** The identity of this build. */
@NullMarked
package io.carillon.release;

import org.jspecify.annotations.NullMarked;
