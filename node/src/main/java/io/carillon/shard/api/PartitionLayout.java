package io.carillon.shard.api;

import java.nio.ByteBuffer;

/**
 * The partitions of a work queue or sink. Growth raises {@code target}, then {@code count}, then
 * {@code settled}.
 *
 * @param base how many it was created with
 * @param target how many exist or are being opened
 * @param count how many get messages
 * @param settled how many may deliver; the others wait for earlier messages of their keys
 * @param reported a bit for each partition that is ready for the next step
 */
public record PartitionLayout(int base, int target, int count, int settled, int reported) {
    public static PartitionLayout initial(int base) {
        return new PartitionLayout(base, base, base, base, 0);
    }

    public boolean isOpening() {
        return count < target;
    }

    /** Whether the next step waits for this partition: to be routed, or else to be drained. */
    public boolean awaits(int index) {
        return settled < target && index < reporters() && (reported >>> index & 1) == 0;
    }

    private int reporters() {
        return isOpening() ? target : settled;
    }

    /** Unchanged during an earlier growth. */
    public PartitionLayout growingTo(int wanted) {
        return wanted > target && settled == target
                ? new PartitionLayout(base, wanted, count, settled, 0)
                : this;
    }

    /** Unchanged if the report is about an earlier step. */
    PartitionLayout withReport(int index, PartitionLayout seen) {
        if (!awaits(index) || target != seen.target || count != seen.count) {
            return this;
        }
        int all = reported | 1 << index;
        return Integer.bitCount(all) < reporters()
                ? new PartitionLayout(base, target, count, settled, all)
                : new PartitionLayout(base, target, target, count, 0);
    }

    public byte[] encode() {
        return ByteBuffer.allocate(8)
                .put((byte) base)
                .put((byte) target)
                .put((byte) count)
                .put((byte) settled)
                .putInt(reported)
                .array();
    }

    static PartitionLayout decode(byte[] value) {
        ByteBuffer row = ByteBuffer.wrap(value);
        return new PartitionLayout(row.get(), row.get(), row.get(), row.get(), row.getInt());
    }
}
