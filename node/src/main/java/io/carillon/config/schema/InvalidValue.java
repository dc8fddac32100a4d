package io.carillon.config.schema;

/** An invalid value for a key; the message says what is valid. Has no stack trace. */
public final class InvalidValue extends Exception {
    private static final long serialVersionUID = 1L;

    public InvalidValue(String cause) {
        super(cause, null, false, false);
    }
}
