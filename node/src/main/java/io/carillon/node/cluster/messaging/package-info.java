/** Sends messages to other nodes over the links, and dispatches those that arrive. */
@NullMarked
package io.carillon.node.cluster.messaging;

import org.jspecify.annotations.NullMarked;
