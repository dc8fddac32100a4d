package io.carillon.cluster.link.frame;

/** Thrown for a malformed frame, which closes the connection. It has no stack trace. */
public final class FrameDamaged extends Exception {
    private static final long serialVersionUID = 1L;

    public FrameDamaged(String message) {
        super(message, null, false, false);
    }
}
