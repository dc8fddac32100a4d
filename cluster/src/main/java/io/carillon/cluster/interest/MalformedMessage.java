package io.carillon.cluster.interest;

/** Thrown for bytes from a peer or the shared map that this package did not write. */
final class MalformedMessage extends RuntimeException {
    private static final long serialVersionUID = 1;

    MalformedMessage(String message) {
        super(message);
    }
}
