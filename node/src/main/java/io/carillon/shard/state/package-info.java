/** The state in memory that all parts of a shard's leadership share. */
@NullMarked
package io.carillon.shard.state;

import org.jspecify.annotations.NullMarked;
