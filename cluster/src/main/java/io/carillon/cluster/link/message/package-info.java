/** The messages and calls that links carry. */
@NullMarked
package io.carillon.cluster.link.message;

import org.jspecify.annotations.NullMarked;
