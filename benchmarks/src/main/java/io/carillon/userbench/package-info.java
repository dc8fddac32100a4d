/** Measures the cost of stored users. */
@NullMarked
package io.carillon.userbench;

import org.jspecify.annotations.NullMarked;
