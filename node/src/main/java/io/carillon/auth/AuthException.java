package io.carillon.auth;

import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;

/**
 * Something that authentication needs is unusable, such as a key file. The message has the cause
 * and the next step.
 */
public final class AuthException extends Exception {
    private static final long serialVersionUID = 1L;

    public AuthException(String message) {
        this(message, null);
    }

    public AuthException(String message, @Nullable Throwable cause) {
        super(message, cause, false, false);
    }

    /** Describes the failure of a future for the log. */
    public static String describe(Throwable failure) {
        Throwable cause = failure.getCause();
        if (failure instanceof CompletionException && cause != null) {
            return describe(cause);
        }
        String message = failure.getMessage();
        return failure instanceof AuthException && message != null ? message : failure.toString();
    }
}
