package io.carillon.compare;

/** A failure that stops a comparison or a check. The message says what to do about it. */
public final class CompareException extends Exception {
    private static final long serialVersionUID = 1;

    public CompareException(String message) {
        super(message);
    }

    public CompareException(String message, Throwable cause) {
        super(message, cause);
    }
}
