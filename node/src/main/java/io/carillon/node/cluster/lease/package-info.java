/** Obtains this node's lease, and holds messages back while it has none. */
@NullMarked
package io.carillon.node.cluster.lease;

import org.jspecify.annotations.NullMarked;
