/**
 * Reads certificates and private keys in PEM as openssl, cloud consoles and certificate authorities
 * save them. One reader for all ends of TLS: listeners, bridges, links between nodes, the admin API
 * and {@code carillonctl}.
 */
@NullMarked
package io.carillon.pem;

import org.jspecify.annotations.NullMarked;
