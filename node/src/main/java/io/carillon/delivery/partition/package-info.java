/** Routing to the partitions of work queues, sinks and streams, in order while they grow. */
@NullMarked
package io.carillon.delivery.partition;

import org.jspecify.annotations.NullMarked;
