/** The program {@code sinks}: what a sink costs, beside its library fed from memory. */
@NullMarked
package io.carillon.sinkbench;

import org.jspecify.annotations.NullMarked;
