/** The port between a node's start and what it runs as: standalone, or one of a cluster. */
@NullMarked
package io.carillon.node.deployment;

import org.jspecify.annotations.NullMarked;
