/** The requests that the leader of a stream's partition serves, and their encoding. */
@NullMarked
package io.carillon.stream.partition;

import org.jspecify.annotations.NullMarked;
