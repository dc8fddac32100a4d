package io.carillon.cluster.link.frame;

/** A frame that makes no sense: the wire is closed. No stack trace. */
public final class FrameDamaged extends Exception {
    private static final long serialVersionUID = 1L;

    public FrameDamaged(String message) {
        super(message, null, false, false);
    }
}
