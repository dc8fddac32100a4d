/** Follows nodes that are added, drained, retired or gone for good. */
@NullMarked
package io.carillon.node.cluster.scaling;

import org.jspecify.annotations.NullMarked;
