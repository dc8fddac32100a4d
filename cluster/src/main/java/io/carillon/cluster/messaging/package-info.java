/** Typed messages and requests over the links: sending, dispatching and connecting to members. */
@NullMarked
package io.carillon.cluster.messaging;

import org.jspecify.annotations.NullMarked;
