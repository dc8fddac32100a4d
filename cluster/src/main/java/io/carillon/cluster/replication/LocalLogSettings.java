package io.carillon.cluster.replication;

/**
 * The sync policy and limits of a {@link LocalLog}.
 *
 * @param congestedBytes from this many uncommitted bytes on the whole node, {@link
 *     ReplicatedLog#congested} is true
 * @param uncommittedBytesMax from this many, records are rejected as {@link
 *     AppendRefused.Reason#BUSY}; the batches of the current turn may still exceed it
 */
public record LocalLogSettings(SyncPolicy sync, long congestedBytes, long uncommittedBytesMax) {

    /** Publishers pause at 8 MiB, and records are rejected at 64 MiB. */
    public static LocalLogSettings of(SyncPolicy sync) {
        return new LocalLogSettings(sync, 8L << 20, 64L << 20);
    }

    public LocalLogSettings {
        if (congestedBytes < 1 || uncommittedBytesMax < congestedBytes) {
            throw new IllegalArgumentException(
                    "congestedBytes is "
                            + congestedBytes
                            + " and uncommittedBytesMax is "
                            + uncommittedBytesMax
                            + "; the first has to be at least 1, the second not below it");
        }
    }
}
