/** The sending half of a link: queueing, retransmission and redialling. */
@NullMarked
package io.carillon.cluster.link.outbound;

import org.jspecify.annotations.NullMarked;
