package io.carillon.mqtt.packet;

/**
 * Thrown for a topic name or filter that the standard does not allow. The message gives the cause.
 * Has no stack trace.
 */
public final class InvalidTopic extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public InvalidTopic(String cause) {
        super(cause, null, false, false);
    }
}
