package io.carillon.shard.replay;

import io.carillon.stream.StreamRead;
import java.util.Arrays;

/** The partitions of a stream that one of a consumer's {@code count} queues reads. */
public record Assignment(int index, int count) {
    public static final Assignment ALL = new Assignment(0, 1);

    /** The position without the other queues' partitions. */
    public long[] restrict(long[] offsets) {
        long[] own = new long[offsets.length];
        Arrays.setAll(own, i -> i % count == index ? offsets[i] : StreamRead.SKIP);
        return own;
    }
}
