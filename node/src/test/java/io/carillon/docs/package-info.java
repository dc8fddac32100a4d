/** Checks the manual's links and quotations, and runs its examples. */
@NullMarked
package io.carillon.docs;

import org.jspecify.annotations.NullMarked;
