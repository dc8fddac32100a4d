package io.carillon.record;

import org.jspecify.annotations.Nullable;

/**
 * A session's progress in its queue, stored beside the chunks.
 *
 * @param head all positions below it are completed
 * @param doneBeyond completed positions above the head, as ascending ranges with an exclusive end
 * @param released positions for which the subscriber sent PUBREC, as ranges
 */
public record QueueState(
        long head,
        long[] doneBeyond,
        long[] released,
        @Nullable WithheldState withheld,
        @Nullable ExpiryMark expiry) {
    private static final long[] NONE = {};

    public static final QueueState NEW = new QueueState(0, NONE, NONE);

    public QueueState(long head, long[] doneBeyond, long[] released) {
        this(head, doneBeyond, released, null, null);
    }
}
