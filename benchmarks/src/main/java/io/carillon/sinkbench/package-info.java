/** The program {@code sinks}: measures a sink against its client library alone. */
@NullMarked
package io.carillon.sinkbench;

import org.jspecify.annotations.NullMarked;
