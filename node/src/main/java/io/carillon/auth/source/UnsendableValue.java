package io.carillon.auth.source;

/**
 * A client's value does not fit its place in a request. That denies the client, and is no outage.
 */
public final class UnsendableValue extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public UnsendableValue(String message) {
        super(message, null, false, false);
    }
}
