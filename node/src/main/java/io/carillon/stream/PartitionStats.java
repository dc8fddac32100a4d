package io.carillon.stream;

import io.carillon.record.QueueGap;

/**
 * The size of one partition. The times are 0 while it is empty.
 *
 * @param appended all messages that it ever stored
 */
public record PartitionStats(
        StreamId stream,
        int partition,
        long messages,
        long bytes,
        long oldestMillis,
        long newestMillis,
        long appended,
        QueueGap gap) {}
