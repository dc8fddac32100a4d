package io.carillon.mqtt.packet;

import java.util.Arrays;
import java.util.Objects;

/**
 * A position in a stream, in the form that clients store. The text is valid in a topic filter and a
 * URL.
 *
 * @param stream the key of the stream that the offsets belong to
 * @param offsets the next one of each partition, or -1 for its oldest message
 */
@SuppressWarnings("ArrayRecordComponent")
public record StreamPosition(long stream, long[] offsets) {
    static final String PREFIX = "p.";
    private static final int RADIX = 36;
    private static final int PARTITIONS_MAX = 1_024;

    /** Throws {@link InvalidTopic} unless the text is a position. */
    public static StreamPosition parse(String text) {
        String[] parts = text.split("\\.", PARTITIONS_MAX + 2);
        try {
            long[] offsets =
                    Arrays.stream(parts)
                            .skip(2)
                            .mapToLong(each -> Long.parseLong(each, RADIX))
                            .toArray();
            if (!text.startsWith(PREFIX)
                    || offsets.length == 0
                    || Arrays.stream(offsets).anyMatch(each -> each < -1 || each >= 1L << 56)) {
                throw invalid();
            }
            return new StreamPosition(Long.parseUnsignedLong(parts[1], 16), offsets);
        } catch (NumberFormatException _) {
            throw invalid();
        }
    }

    private static InvalidTopic invalid() {
        return new InvalidTopic(
                "invalid stream position; use the whole value of a stream-position property");
    }

    @Override
    public String toString() {
        StringBuilder text = new StringBuilder(PREFIX).append(Long.toHexString(stream));
        for (long offset : offsets) {
            text.append('.').append(Long.toString(offset, RADIX));
        }
        return text.toString();
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof StreamPosition that
                && stream == that.stream
                && Arrays.equals(offsets, that.offsets);
    }

    @Override
    public int hashCode() {
        return Objects.hash(stream, Arrays.hashCode(offsets));
    }
}
