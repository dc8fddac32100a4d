/** The cluster-wide disk budget, from which queues borrow beyond their guaranteed share. */
@NullMarked
package io.carillon.budget;

import org.jspecify.annotations.NullMarked;
