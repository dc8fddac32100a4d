/** The in-memory state that all components of a shard's leadership share. */
@NullMarked
package io.carillon.shard.state;

import org.jspecify.annotations.NullMarked;
