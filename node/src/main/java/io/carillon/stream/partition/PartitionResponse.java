package io.carillon.stream.partition;

import io.carillon.stream.Displaced;
import io.carillon.stream.StreamEntry;
import io.carillon.stream.StreamLag;
import java.util.List;
import java.util.Set;

/** The result of a {@link PartitionRequest}. */
public sealed interface PartitionResponse {

    /**
     * One partition's part of a page.
     *
     * @param nextMillis no unread message precedes this time in the direction of the read
     */
    record Slice(
            List<StreamEntry> entries,
            long next,
            long nextMillis,
            long overtaken,
            boolean atEnd,
            List<Displaced> displaced)
            implements PartitionResponse {
        public Slice(
                List<StreamEntry> entries,
                long next,
                long nextMillis,
                long overtaken,
                boolean atEnd) {
            this(entries, next, nextMillis, overtaken, atEnd, List.of());
        }
    }

    record Unread(StreamLag lag) implements PartitionResponse {}

    record Offset(long value) implements PartitionResponse {}

    /**
     * The topics in a range of offsets.
     *
     * @param complete false if the range may hold any other topic too
     */
    record Changes(long from, long to, Set<String> topics, boolean complete)
            implements PartitionResponse {}

    /** How many messages were erased, and the range that is left. */
    record Erased(long count, long next, long to) implements PartitionResponse {}

    /**
     * The size of a partition.
     *
     * @param oldest consecutive runs from its start
     */
    record Usage(long bytes, List<Run> oldest) implements PartitionResponse {}

    /** Messages that end before offset {@code to}, with the arrival time of the last. */
    record Run(long to, long millis, long bytes) {}
}
