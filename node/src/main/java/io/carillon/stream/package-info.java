/** Streams as the rest of the node sees them: definitions, positions, reads and statistics. */
@NullMarked
package io.carillon.stream;

import org.jspecify.annotations.NullMarked;
