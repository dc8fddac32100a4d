/** Keeps wills, and publishes each once when it is due. */
@NullMarked
package io.carillon.shard.will;

import org.jspecify.annotations.NullMarked;
