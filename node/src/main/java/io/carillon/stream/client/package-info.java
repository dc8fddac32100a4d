/** Operations on whole streams, made of requests to their partitions. All state is on one loop. */
@NullMarked
package io.carillon.stream.client;

import org.jspecify.annotations.NullMarked;
