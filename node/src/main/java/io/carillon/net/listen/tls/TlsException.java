package io.carillon.net.listen.tls;

import org.jspecify.annotations.Nullable;

/**
 * Thrown for certificates or keys that TLS cannot use. The message names the file and the cause.
 */
public final class TlsException extends Exception {
    private static final long serialVersionUID = 1L;

    TlsException(String message, @Nullable Throwable cause) {
        super(message, cause, false, false);
    }
}
