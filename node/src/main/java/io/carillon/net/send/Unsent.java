package io.carillon.net.send;

/** What a client's socket has yet to take, and whether a {@link ByteWindow} is the reason. */
public record Unsent(long bytes, boolean awaitsAcknowledgement) {
    public static final Unsent NONE = new Unsent(0, false);
}
