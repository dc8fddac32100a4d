package io.carillon.shard.api;

import java.nio.ByteBuffer;

/**
 * The partitions of a work queue or sink. Growth raises {@code target}, then {@code count}, {@code
 * fenced} and {@code settled}. A late message lowers {@code settled} again.
 *
 * @param base how many it was created with
 * @param target how many exist or are being opened
 * @param count how many get messages
 * @param former the count before the last growth
 * @param fenced no node routes new messages by a lower count
 * @param settled how many need not wait for earlier messages of their keys
 * @param reported a bit for each partition that is ready for the next step
 * @param round how often late messages have voided the reports
 */
public record PartitionLayout(
        int base,
        int target,
        int count,
        int former,
        int fenced,
        int settled,
        int reported,
        int round) {
    public static PartitionLayout initial(int base) {
        return new PartitionLayout(base, base, base, base, base, base, 0, 0);
    }

    public boolean hasGrown() {
        return count > base;
    }

    public boolean isOpening() {
        return count < target;
    }

    /** Whether the next step waits for this partition: to be routed, or else to be drained. */
    public boolean awaits(int index) {
        return settled < target && index < reporters() && (reported >>> index & 1) == 0;
    }

    private int reporters() {
        return isOpening() ? target : former;
    }

    /** Whether a lower partition may still have earlier messages of this one's keys. */
    public boolean isWaiting(int index) {
        return index >= settled
                && (isOpening() || index > Integer.numberOfTrailingZeros(~reported));
    }

    /** Unchanged during an earlier growth. */
    public PartitionLayout growingTo(int wanted) {
        return wanted > target && settled == target
                ? new PartitionLayout(base, wanted, count, former, fenced, settled, 0, round)
                : this;
    }

    public PartitionLayout fencedAt(int known) {
        return new PartitionLayout(
                base,
                target,
                count,
                former,
                Math.clamp(known, fenced, count),
                settled,
                reported,
                round);
    }

    /** A message that was routed by that count has been stored. */
    public PartitionLayout reopened(int routedBy) {
        return Math.max(base, routedBy) < count
                ? new PartitionLayout(
                        base,
                        target,
                        count,
                        former,
                        fenced,
                        Math.clamp(routedBy, base, settled),
                        isOpening() ? reported : 0,
                        round + 1)
                : this;
    }

    /** Unchanged if the report is about an earlier step. */
    PartitionLayout withReport(int index, PartitionLayout seen) {
        if (!awaits(index) || target != seen.target || count != seen.count || round != seen.round) {
            return this;
        }
        int all = reported | 1 << index;
        if (Integer.bitCount(all) < reporters()) {
            return new PartitionLayout(
                    base, target, count, former, isOpening() ? fenced : count, settled, all, round);
        }
        return isOpening()
                ? new PartitionLayout(base, target, target, count, fenced, settled, 0, round)
                : new PartitionLayout(base, target, count, former, count, count, 0, round);
    }

    public byte[] encode() {
        return ByteBuffer.allocate(14)
                .put((byte) base)
                .put((byte) target)
                .put((byte) count)
                .put((byte) former)
                .put((byte) fenced)
                .put((byte) settled)
                .putInt(reported)
                .putInt(round)
                .array();
    }

    static PartitionLayout decode(byte[] value) {
        ByteBuffer row = ByteBuffer.wrap(value);
        return new PartitionLayout(
                row.get(),
                row.get(),
                row.get(),
                row.get(),
                row.get(),
                row.get(),
                row.getInt(),
                row.getInt());
    }
}
