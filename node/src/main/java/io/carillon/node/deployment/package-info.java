/** The interface between a node's startup and its mode: standalone or clustered. */
@NullMarked
package io.carillon.node.deployment;

import org.jspecify.annotations.NullMarked;
