package io.carillon.node.init;

/**
 * A refusal of {@code carillon init} or {@code carillon cert}; the message gives the cause and the
 * next step.
 */
final class InitException extends Exception {
    private static final long serialVersionUID = 1L;

    InitException(String message) {
        super(message);
    }
}
