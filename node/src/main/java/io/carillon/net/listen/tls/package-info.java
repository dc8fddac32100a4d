/** TLS and DTLS of listeners: certificates, revocation, handshakes. */
@NullMarked
package io.carillon.net.listen.tls;

import org.jspecify.annotations.NullMarked;
