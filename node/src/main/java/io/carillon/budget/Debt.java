package io.carillon.budget;

/**
 * The disk budget that one stream, or a group of queues of similar size, uses in one shard.
 *
 * @param id a stream's key; for queues, the time since which they have been waiting
 * @param count the number of queues, or 1
 * @param storedBytes its size on disk, after compression and sharing
 */
public record Debt(
        Kind kind, long id, int count, long bytes, long growthPerSecond, long storedBytes) {
    /** Sent by position, so only append. */
    public enum Kind {
        QUEUE,
        /** A queue that is never cut back: its class is protected, or its consumer is working. */
        PROTECTED_QUEUE,
        STREAM,
        RESERVED_STREAM
    }

    public Debt(Kind kind, long id, int count, long bytes, long growthPerSecond) {
        this(kind, id, count, bytes, growthPerSecond, bytes);
    }

    /** The same, measured in stored bytes. */
    public Debt onDisk() {
        return new Debt(
                kind,
                id,
                count,
                storedBytes,
                bytes == 0
                        ? growthPerSecond
                        : Math.round((double) growthPerSecond * storedBytes / bytes));
    }

    public Debt plus(Debt other) {
        return new Debt(
                kind,
                id,
                count + other.count,
                bytes + other.bytes,
                growthPerSecond + other.growthPerSecond,
                storedBytes + other.storedBytes);
    }

    public long averageBytes() {
        return bytes / count;
    }

    boolean isOfStream(long key) {
        return id == key && (kind == Kind.STREAM || kind == Kind.RESERVED_STREAM);
    }
}
