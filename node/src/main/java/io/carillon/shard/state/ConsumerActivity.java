package io.carillon.shard.state;

import io.carillon.loop.TimeOfDay;
import io.carillon.metadata.Capability;
import io.carillon.record.SessionRow;
import io.carillon.shard.api.ShardSettings;
import io.carillon.shard.store.StoredQueues;
import java.time.Duration;

/**
 * The record of when each queue's consumer last worked, which tells a queue that must keep its
 * messages from an abandoned one. On the shard's loop.
 */
public record ConsumerActivity(StoredQueues queues, TimeOfDay clock, ShardSettings settings) {
    private static final long MINUTE_MILLIS = 60_000;
    private static final long ABANDONED_MINUTES = Duration.ofDays(3).toMinutes();

    /** A connection that has had nothing to acknowledge for this long counts as working. */
    private static final long IDLE_MINUTES = Duration.ofHours(6).toMinutes();

    /** Whether the session's consumer has worked in the last three days. */
    public boolean isWorking(SessionRow row) {
        long minute = queues.activeMinute(row.session());
        if (minute == 0) {
            // Without a record, a consumer that has taken a message may have worked until it left.
            if (!queues.hasAdvanced(row.session()) || (!row.live() && row.sentSeq() == 0)) {
                return false;
            }
            minute = minuteOf(row.live() ? clock.millis() : row.detachedAtMillis());
        }
        return !clock.hasPassed((minute + ABANDONED_MINUTES) * MINUTE_MILLIS);
    }

    /** Records that the consumer has just acknowledged a message. */
    void acknowledged(long session) {
        if (settings.features().allows(Capability.CONSUMER_ACTIVITY)) {
            queues.setActiveMinute(session, minuteOf(clock.millis()));
        }
    }

    /**
     * Updates the record of a connected consumer that acknowledges nothing. Called periodically.
     */
    public void observe(Client client, SessionRow row, boolean caughtUp) {
        long minute = queues.activeMinute(row.session());
        long since = minute == 0 ? minuteOf(client.attachedMillis) : minute;
        if (caughtUp
                ? minuteOf(clock.millis()) - since >= IDLE_MINUTES
                : minute == 0 && isWorking(row)) { // or it would count as working forever
            acknowledged(row.session());
        }
    }

    private static long minuteOf(long millis) {
        return Math.max(1, Math.ceilDiv(millis, MINUTE_MILLIS));
    }
}
