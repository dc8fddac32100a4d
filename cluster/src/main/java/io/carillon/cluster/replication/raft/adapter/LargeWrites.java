package io.carillon.cluster.replication.raft.adapter;

import java.time.InstantSource;

/**
 * Estimates how long this node's loops and disk may be busy with the large entries that it has
 * recently appended or received. Such a delay is no failure: another leader would have the same
 * work. Any thread.
 */
public final class LargeWrites {
    public static final int BYTES_MIN = 256 << 10;

    /** 4 MiB a second, since an entry is written to the log and again to the state. */
    private static final int BYTES_PER_MILLI = 4 << 10;

    /** For the sum of several entries, so that a hung disk is detected under load too. */
    private static final long SUM_MILLIS_MAX = 8_000;

    /** Long enough for the timeouts that the allowance extends. */
    private static final long LINGER_MILLIS = 2_000;

    private final InstantSource clock;
    private long addedMillis;
    private long allowanceMillis;

    public LargeWrites(InstantSource clock) {
        this.clock = clock;
    }

    /** Counts a record or frame if it is large. */
    public void add(long bytes) {
        if (bytes >= BYTES_MIN) {
            extend(bytes / BYTES_PER_MILLI);
        }
    }

    private synchronized void extend(long millis) {
        long now = clock.millis();
        long left = Math.max(0, allowanceMillis - (now - addedMillis));
        allowanceMillis = Math.max(Math.max(left, millis), Math.min(left + millis, SUM_MILLIS_MAX));
        addedMillis = now;
    }

    /** How much longer than usual a loop or the disk may take; 0 without large entries. */
    public synchronized long allowanceMillis() {
        return clock.millis() - addedMillis < allowanceMillis + LINGER_MILLIS ? allowanceMillis : 0;
    }
}
