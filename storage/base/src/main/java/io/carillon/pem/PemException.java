package io.carillon.pem;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** A file without a usable certificate or key; the message names the file and the cause. */
public final class PemException extends IOException {
    private static final long serialVersionUID = 1L;

    PemException(String message) {
        this(message, null);
    }

    PemException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }

    @Override
    public String getMessage() {
        return String.valueOf(super.getMessage());
    }
}
