package io.carillon.cluster.replication.raft.replica;

import io.carillon.cluster.replication.raft.group.RaftSettings;

/** Decides when a replica's log is compacted: when it is full or old, or large and at rest. */
final class CompactionSchedule {
    static final long QUIET_MILLIS = 20_000;

    // As fractions of a full log.
    private static final int LARGE_DIVISOR = 16;
    private static final int QUIET_GROWTH_DIVISOR = 1_024;

    private final RaftSettings.Retention retention;
    private long emptyAtMillis;
    private long grewAtMillis;
    private long grewToBytes;

    CompactionSchedule(RaftSettings.Retention retention, long nowMillis) {
        this.retention = retention;
        restart(nowMillis);
    }

    /** Takes the bytes since the last compaction. If it returns true, the caller compacts. */
    boolean isDue(long bytes, long nowMillis) {
        if (Math.abs(bytes - grewToBytes) > retention.bytesMax() / QUIET_GROWTH_DIVISOR) {
            grewToBytes = bytes;
            grewAtMillis = nowMillis;
        }
        boolean quiet = nowMillis - grewAtMillis >= QUIET_MILLIS;
        long bytesMax = quiet ? retention.bytesMax() / LARGE_DIVISOR : retention.bytesMax();
        boolean old = nowMillis - emptyAtMillis >= retention.ageMillisMax();
        boolean due = bytes > 0 && (bytes >= bytesMax || old);
        if (due || bytes == 0) {
            restart(nowMillis);
        }
        return due;
    }

    private void restart(long nowMillis) {
        emptyAtMillis = nowMillis;
        grewAtMillis = nowMillis;
    }
}
