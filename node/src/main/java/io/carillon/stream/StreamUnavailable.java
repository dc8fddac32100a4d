package io.carillon.stream;

/**
 * A partition has no reachable leader, or its leader could not serve the request. Retrying is safe.
 */
public final class StreamUnavailable extends RuntimeException {

    private static final long serialVersionUID = 1;

    public StreamUnavailable(String message) {
        super(message, null, false, false);
    }
}
