/** Holds messages back while this node has no lease. */
@NullMarked
package io.carillon.node.cluster.lease;

import org.jspecify.annotations.NullMarked;
