package io.carillon.bench.client;

/** A client could not connect or subscribe. The message has the cause and what to check. */
public final class LoadException extends Exception {
    private static final long serialVersionUID = 1;

    public LoadException(String message) {
        super(message);
    }

    public LoadException(String message, Throwable cause) {
        super(message, cause);
    }
}
