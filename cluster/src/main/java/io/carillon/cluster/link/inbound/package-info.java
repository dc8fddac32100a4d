/** The receiving half of a link. */
@NullMarked
package io.carillon.cluster.link.inbound;

import org.jspecify.annotations.NullMarked;
