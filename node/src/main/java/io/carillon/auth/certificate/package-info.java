/** Authentication by client certificate, which the listener verifies in the TLS handshake. */
@NullMarked
package io.carillon.auth.certificate;

import org.jspecify.annotations.NullMarked;
