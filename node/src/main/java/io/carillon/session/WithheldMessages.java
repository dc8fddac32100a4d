package io.carillon.session;

import io.carillon.record.Queued;
import java.util.List;

/**
 * The messages of a queue that its client was not allowed to read. They keep their positions, but
 * may outlive 65,535 later messages, so their packet identifiers are reserved instead of derived.
 */
public interface WithheldMessages {
    long messages();

    long bytes();

    /** No message of the whole queue is below this position. */
    long oldestSeq();

    /** All messages of the queue below this position are withheld. */
    long regularSeq();

    /** No message from this position on is withheld. */
    long endSeq();

    /** Whether a message that is still in the queue is withheld. */
    boolean contains(long seq);

    /** Like {@link QueueStore#read}, for withheld messages only. */
    List<Queued> read(long fromSeq, long toSeq, int entriesMax, long bytesMax);

    /** The identifier that is reserved for a position, or 0. */
    int packetId(long seq);

    boolean isReserved(int packetId);

    int reservations();

    void reserve(long seq, int packetId);

    /**
     * Reserves an identifier far from those in use around {@code sentSeq}; false if none is free.
     */
    boolean reserveUnused(long seq, long sentSeq);

    void unreserve(long seq);
}
