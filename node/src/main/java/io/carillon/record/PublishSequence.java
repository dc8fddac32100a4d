package io.carillon.record;

/**
 * The sequence number by which a shard deduplicates an exactly-once message. A session numbers its
 * QoS 2 messages in ascending order, and they reach a shard in that order.
 *
 * <p>A shard keeps only the newest number of each source. So a new message that may overtake a
 * retransmission begins another <em>series</em> of the session's numbers, which is a source of its
 * own.
 *
 * @param session the number of the publishing session, with the series in its highest bits
 * @param number from 1
 * @param repeat true if it may have been routed before; only then is it checked
 */
public record PublishSequence(long session, long number, boolean repeat) {
    private static final int SERIES_SHIFT = 40;

    /** Session numbers leave these five bits free, so the sources repeat after 32 series. */
    private static final int SOURCE_SHIFT = 58;

    private static final long SOURCE_BITS = 31L << SOURCE_SHIFT;

    /** The sequence of a session's message. The number decides its series. */
    public static PublishSequence ofSession(long session, long number, boolean repeat) {
        return new PublishSequence(
                session | seriesOf(number) << SOURCE_SHIFT & SOURCE_BITS, number, repeat);
    }

    public static long seriesOf(long number) {
        return number >>> SERIES_SHIFT;
    }

    /** The last number in the series of the given one. */
    public static long endOfSeries(long number) {
        return number | (1L << SERIES_SHIFT) - 1;
    }

    /** The session that a positive source belongs to. */
    public static long sessionOf(long source) {
        return source & ~SOURCE_BITS;
    }

    /** A negative source that differs for each pair of arguments, barring a 63-bit collision. */
    public static long source(long scope, long number) {
        long mixed = (number + scope * 0x9E3779B97F4A7C15L) * 0xBF58476D1CE4E5B9L;
        mixed = (mixed ^ mixed >>> 29) * 0x94D049BB133111EBL;
        return mixed ^ mixed >>> 32 | Long.MIN_VALUE;
    }

    /**
     * Returns the sequence number of the same message for a path on which it can overtake others of
     * its source.
     */
    public PublishSequence unordered() {
        return new PublishSequence(source(session, number), 1, repeat);
    }
}
