/** The keys of the node itself: protocol limits, storage, admin API, metrics and log. */
@NullMarked
package io.carillon.config.node;

import org.jspecify.annotations.NullMarked;
