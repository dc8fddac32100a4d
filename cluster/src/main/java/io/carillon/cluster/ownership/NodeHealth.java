package io.carillon.cluster.ownership;

import java.nio.ByteBuffer;

/**
 * A node's report on itself.
 *
 * @param ready whether it accepts clients
 * @param slow the verdict of its {@link SlowNodeDetector}
 * @param delayMillis its latest sample of how long it takes to respond
 */
public record NodeHealth(boolean ready, boolean slow, long delayMillis) {
    private static final int BYTES = 2 + Long.BYTES;

    public boolean canLead() {
        return ready && !slow;
    }

    public byte[] toBytes() {
        return ByteBuffer.allocate(BYTES)
                .put((byte) (ready ? 1 : 0))
                .put((byte) (slow ? 1 : 0))
                .putLong(delayMillis)
                .array();
    }

    /**
     * Ignores fields that a later release appends.
     *
     * @throws IllegalArgumentException if the report is truncated
     */
    public static NodeHealth read(ByteBuffer in) {
        if (in.remaining() < BYTES) {
            throw new IllegalArgumentException(
                    "truncated health report: " + in.remaining() + " bytes");
        }
        return new NodeHealth(in.get() != 0, in.get() != 0, in.getLong());
    }
}
