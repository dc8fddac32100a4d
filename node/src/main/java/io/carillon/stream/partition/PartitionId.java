package io.carillon.stream.partition;

import io.carillon.bytes.FieldReader;
import io.carillon.bytes.FieldWriter;
import io.carillon.stream.StreamId;

/** One partition of a stream. */
public record PartitionId(StreamId stream, int number) {

    public int shard(int shardCount) {
        return stream.shardOf(number, shardCount);
    }

    public FieldWriter putTo(FieldWriter out) {
        stream.putTo(out);
        return out.putNumber(number);
    }

    public static PartitionId from(FieldReader in) {
        StreamId stream = StreamId.from(in);
        return new PartitionId(stream, in.getInt(0, StreamId.PARTITIONS_MAX - 1));
    }

    @Override
    public String toString() {
        return "partition " + number + " of stream " + stream.name();
    }
}
