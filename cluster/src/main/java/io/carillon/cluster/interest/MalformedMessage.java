package io.carillon.cluster.interest;

/** Thrown if bytes from a peer or the shared map cannot be decoded. */
final class MalformedMessage extends RuntimeException {
    private static final long serialVersionUID = 1;

    MalformedMessage(String message) {
        super(message);
    }
}
