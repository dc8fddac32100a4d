package io.carillon.shard.state;

/**
 * Estimates, from samples, how long messages wait in one session's queue: the newest message of
 * some look is watched until it has left the queue, then the newest of that moment.
 *
 * @param seq the place of the message that is watched
 * @param sinceMillis when it was first seen
 * @param waitedMillis how long it has been there, at least
 * @param beforeMillis the same of the message that was watched before
 */
public record QueueMark(long seq, long sinceMillis, long waitedMillis, long beforeMillis) {

    /** A queue in which nothing was seen before. */
    public static QueueMark first(long newestSeq, long nowMillis) {
        return new QueueMark(newestSeq, nowMillis, 0, 0);
    }

    /** After another look. */
    public QueueMark next(long oldestSeq, long newestSeq, long nowMillis) {
        return oldestSeq <= seq
                ? new QueueMark(seq, sinceMillis, nowMillis - sinceMillis, beforeMillis)
                : new QueueMark(newestSeq, nowMillis, 0, waitedMillis);
    }

    /** How long a message waits here at present. */
    public long millis() {
        return Math.max(waitedMillis, beforeMillis);
    }
}
