/** Moves the backlog of a shared subscription's member to the other members. */
@NullMarked
package io.carillon.shard.handover;

import org.jspecify.annotations.NullMarked;
