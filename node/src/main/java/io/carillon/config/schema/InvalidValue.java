package io.carillon.config.schema;

/** A text that its key does not take; the message says what the key takes. No stack trace. */
public final class InvalidValue extends Exception {
    private static final long serialVersionUID = 1L;

    public InvalidValue(String cause) {
        super(cause, null, false, false);
    }
}
