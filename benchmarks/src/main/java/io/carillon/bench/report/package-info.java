/** Counters, latencies, delivery checks, and the report that is made of them. */
@NullMarked
package io.carillon.bench.report;

import org.jspecify.annotations.NullMarked;
