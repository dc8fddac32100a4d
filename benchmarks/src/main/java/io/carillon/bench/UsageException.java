package io.carillon.bench;

/**
 * An option with a wrong value, or options that conflict. The message says what to write instead.
 */
final class UsageException extends Exception {
    private static final long serialVersionUID = 1;

    UsageException(String message) {
        super(message);
    }
}
