package io.carillon.stream;

import io.carillon.bytes.FieldReader;
import io.carillon.bytes.FieldWriter;
import io.carillon.mqtt.packet.TopicFilter;
import io.carillon.record.ShardHash;
import java.util.stream.IntStream;

/**
 * The identity of a stream's data. Offsets of one ID mean nothing under another.
 *
 * @param generation 0, or the metadata revision of the last deletion of a stream with this name
 */
public record StreamId(String name, long generation, int partitions) {

    public static final int PARTITIONS_MAX = 1_024;

    /** A hash of all three fields. Stored data depends on it, so it must never change. */
    public long key() {
        long hash = 0xCBF29CE484222325L;
        String text = name + "/" + generation + "/" + partitions;
        for (int i = 0; i < text.length(); i++) {
            hash = (hash ^ text.charAt(i)) * 0x100000001B3L;
        }
        return hash;
    }

    public int partitionOf(String topic) {
        return ShardHash.shardOf(topic, partitions);
    }

    /** The partitions that can hold matches of a filter. */
    public int[] partitionsOf(TopicFilter filter) {
        return filter.hasWildcard()
                ? IntStream.range(0, partitions).toArray()
                : new int[] {partitionOf(filter.pattern())};
    }

    /**
     * With as many partitions as shards, a topic's history shares the shard of its retained
     * message.
     */
    public static int shardOf(int partition, int shardCount) {
        return partition % shardCount;
    }

    public void putTo(FieldWriter out) {
        out.putText(name).putNumber(generation).putNumber(partitions);
    }

    public static StreamId from(FieldReader in) {
        return new StreamId(in.getText(), in.getNumber(), in.getInt(1, PARTITIONS_MAX));
    }
}
