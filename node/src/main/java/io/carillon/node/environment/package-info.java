/** The ports through which a node gets clocks, randomness, threads, storage and peers. */
@NullMarked
package io.carillon.node.environment;

import org.jspecify.annotations.NullMarked;
