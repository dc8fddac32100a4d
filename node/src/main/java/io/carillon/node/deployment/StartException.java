package io.carillon.node.deployment;

/**
 * A node cannot start, for a reason that the operator can fix. The message has the cause and the
 * next step. Has no stack trace.
 */
public final class StartException extends Exception {
    private static final long serialVersionUID = 1L;

    public StartException(String message) {
        super(message, null, false, false);
    }
}
