/** The keys of a cluster. */
@NullMarked
package io.carillon.config.cluster;

import org.jspecify.annotations.NullMarked;
