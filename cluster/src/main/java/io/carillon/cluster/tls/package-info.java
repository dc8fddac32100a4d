/** The trust that both cluster ports share, and TLS for sockets that Netty does not manage. */
@NullMarked
package io.carillon.cluster.tls;

import org.jspecify.annotations.NullMarked;
