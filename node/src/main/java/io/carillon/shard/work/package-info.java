/** Declared work queues: a shard dispatches one stored queue to workers on any node. */
@NullMarked
package io.carillon.shard.work;

import org.jspecify.annotations.NullMarked;
