package io.carillon.auth;

import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;

/**
 * Thrown when something that authentication needs cannot be used, such as a file of keys. The
 * message says what, why, and what to do about it.
 */
public final class AuthException extends Exception {
    private static final long serialVersionUID = 1L;

    public AuthException(String message) {
        this(message, null);
    }

    public AuthException(String message, @Nullable Throwable cause) {
        super(message, cause, false, false);
    }

    /** What a future failed with, in words for the log. */
    public static String describe(Throwable failure) {
        Throwable cause = failure.getCause();
        if (failure instanceof CompletionException && cause != null) {
            return describe(cause);
        }
        String message = failure.getMessage();
        return failure instanceof AuthException && message != null ? message : failure.toString();
    }
}
