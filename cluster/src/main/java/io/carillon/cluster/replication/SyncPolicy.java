package io.carillon.cluster.replication;

/** The policy for syncing a node's log, which defines what "committed" promises. */
public sealed interface SyncPolicy {

    /** A commit is synced to the disk, so it survives a power failure. */
    record Always() implements SyncPolicy {}

    /**
     * A commit is written to the operating system, so it survives a crash of the process. A power
     * failure loses the last interval.
     *
     * @param millis from one sync to the next, at least 1
     */
    record Interval(long millis) implements SyncPolicy {
        public Interval {
            if (millis < 1) {
                throw new IllegalArgumentException(
                        "the interval of syncs is " + millis + " ms and has to be at least 1 ms");
            }
        }
    }

    /**
     * A commit is written to the operating system, which decides when to sync it. It survives a
     * crash of the process, but a power failure may lose half a minute.
     */
    record LeftToSystem() implements SyncPolicy {}
}
