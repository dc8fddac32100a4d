/** Sets, expires and reads the retained messages of a shard. */
@NullMarked
package io.carillon.shard.retained;

import org.jspecify.annotations.NullMarked;
