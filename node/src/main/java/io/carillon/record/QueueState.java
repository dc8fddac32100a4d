package io.carillon.record;

import org.jspecify.annotations.Nullable;

/**
 * A session's progress in its queue, stored beside the chunks.
 *
 * @param head all positions below it are completed
 * @param doneBeyond completed positions above the head, as ascending ranges with an exclusive end
 * @param released positions for which the subscriber sent PUBREC, as ranges
 * @param activeMinute when its consumer was last seen working, in minutes since the epoch; 0 if
 *     that was never recorded. From feature level 7
 */
public record QueueState(
        long head,
        long[] doneBeyond,
        long[] released,
        @Nullable WithheldState withheld,
        @Nullable ExpiryMark expiry,
        long activeMinute) {
    private static final long[] NONE = {};

    public static final QueueState NEW = new QueueState(0, NONE, NONE);

    public QueueState(long head, long[] doneBeyond, long[] released) {
        this(head, doneBeyond, released, null, null, 0);
    }
}
