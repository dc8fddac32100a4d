package io.carillon.record;

import org.jspecify.annotations.Nullable;

/**
 * A session's progress in its queue, beside the chunks that are stored.
 *
 * @param head all places below are done with
 * @param doneBeyond places above that are done with too: the first of each range, and the one
 *     behind its last, upwards
 * @param released places whose message the subscriber has (PUBREC), as ranges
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
