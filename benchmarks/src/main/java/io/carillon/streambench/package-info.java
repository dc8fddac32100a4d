/** Measures streams on a standalone node. */
@NullMarked
package io.carillon.streambench;

import org.jspecify.annotations.NullMarked;
