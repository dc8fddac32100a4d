package io.carillon.net.listen.channel;

/**
 * Thrown if a listener cannot start. The message gives the operator the listener, the cause and the
 * next step, so it has no stack trace.
 */
public final class ListenException extends Exception {
    private static final long serialVersionUID = 1L;

    public ListenException(String message) {
        super(message, null, false, false);
    }
}
