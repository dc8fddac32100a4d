package io.carillon.peers.route;

import io.carillon.cluster.interest.Attributes;
import io.carillon.topic.Partitions;
import java.nio.ByteBuffer;

/**
 * The attributes of a filter that is not shared. Older releases ignore them and send all topics.
 */
final class PartitionAttributes {
    private static final int BYTES = 1 + Integer.BYTES;

    private PartitionAttributes() {}

    static Attributes encode(Partitions partitions) {
        return partitions.isAll()
                ? Attributes.NONE
                : Attributes.of(
                        ByteBuffer.allocate(BYTES + Long.BYTES)
                                .put((byte) partitions.count())
                                .putInt(partitions.mask())
                                .putLong(partitions.consumer())
                                .array());
    }

    /** All topics, unless the attributes are valid. */
    static Partitions decode(Attributes attributes) {
        byte[] bytes = attributes.bytes();
        return bytes.length < BYTES || bytes[0] < 1 || bytes[0] > Integer.SIZE
                ? Partitions.ALL
                : new Partitions(
                        bytes[0],
                        ByteBuffer.wrap(bytes).getInt(1),
                        bytes.length < BYTES + Long.BYTES
                                ? 0
                                : ByteBuffer.wrap(bytes).getLong(BYTES));
    }
}
