/** The program {@code cluster}: measures three local nodes against one. */
@NullMarked
package io.carillon.clusterbench;

import org.jspecify.annotations.NullMarked;
