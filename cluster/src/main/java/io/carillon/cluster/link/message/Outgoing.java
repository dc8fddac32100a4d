package io.carillon.cluster.link.message;

import io.carillon.cluster.link.frame.LinkSettings;

/** A message on its way out. Its body is shared with other peers and never changes. */
public sealed interface Outgoing permits Outgoing.Lossy, ReliableMessage, Outgoing.Question {
    byte kind();

    byte[] body();

    /** What it counts for against the bounds. */
    default int costBytes() {
        return body().length + LinkSettings.MESSAGE_OVERHEAD_BYTES;
    }

    /**
     * @param urgent see {@link Delivery#URGENT}
     */
    record Lossy(byte kind, byte[] body, boolean urgent) implements Outgoing {}

    record Question(byte kind, byte[] body, Call call) implements Outgoing {}
}
