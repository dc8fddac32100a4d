/** The handshake with a peer, and the state that both directions of links share. */
@NullMarked
package io.carillon.cluster.link.peer;

import org.jspecify.annotations.NullMarked;
