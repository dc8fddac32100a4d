/** Evens out client connections over the nodes. */
@NullMarked
package io.carillon.admin.rebalance;

import org.jspecify.annotations.NullMarked;
