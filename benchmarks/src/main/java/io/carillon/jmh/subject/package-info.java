/** Microbenchmarks of single operations, and the stubs that replace the rest of the broker. */
@NullMarked
package io.carillon.jmh.subject;

import org.jspecify.annotations.NullMarked;
