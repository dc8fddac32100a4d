package io.carillon.testing;

/** A failure that stops a test, benchmark or check. The message is written for the user. */
public final class HarnessException extends RuntimeException {
    private static final long serialVersionUID = 1;

    public HarnessException(String message) {
        super(message);
    }

    public HarnessException(String message, Throwable cause) {
        super(message, cause);
    }
}
