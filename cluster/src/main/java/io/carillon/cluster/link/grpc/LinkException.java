package io.carillon.cluster.link.grpc;

/** Thrown if links cannot be started. The message gives the cause and the next step. */
public final class LinkException extends Exception {
    private static final long serialVersionUID = 1L;

    LinkException(String message, Throwable cause) {
        super(message, cause);
    }
}
