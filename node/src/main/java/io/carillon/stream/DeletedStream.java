package io.carillon.stream;

import io.carillon.bytes.FieldReader;
import io.carillon.bytes.FieldWriter;
import io.carillon.mqtt.packet.StreamPosition;
import io.carillon.mqtt.packet.TopicFilter;
import java.util.Arrays;
import java.util.stream.IntStream;

/**
 * What is kept of a deleted stream, so that its readers learn whether they missed anything.
 *
 * @param position the offsets after its last messages
 */
public record DeletedStream(StreamPosition position, RecentTopics recent) {

    static DeletedStream decode(byte[] row) {
        FieldReader in =
                new FieldReader(
                        row, () -> new IllegalStateException("corrupt row in stream-deletions"));
        return new DeletedStream(StreamPosition.parse(in.getText()), RecentTopics.from(in));
    }

    byte[] encode() {
        FieldWriter out = new FieldWriter(256).putText(position.toString());
        recent.putTo(out);
        return out.toBytes();
    }

    /** An upper bound of the matching messages at or after a reader's offsets. */
    public long unread(long[] offsets, TopicFilter filter) {
        // A reader of one topic stays at 0 in the other partitions.
        boolean one =
                !filter.hasWildcard()
                        && Arrays.stream(offsets)
                                .anyMatch(each -> each > 0 && each != StreamRead.SKIP);
        return IntStream.range(0, offsets.length)
                .filter(i -> offsets[i] != StreamRead.SKIP && (!one || offsets[i] > 0))
                .mapToLong(i -> unread(i, Math.max(0, offsets[i]), filter))
                .sum();
    }

    private long unread(int partition, long offset, TopicFilter filter) {
        long end = position.offsets()[partition];
        // A reader beyond the end shows that messages arrived during the deletion.
        return offset > end
                ? 1
                : Math.max(0, end - offset - recent.unmatched(partition, offset, filter));
    }
}
