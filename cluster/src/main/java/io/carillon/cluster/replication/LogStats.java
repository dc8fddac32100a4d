package io.carillon.cluster.replication;

import io.carillon.timing.Durations;

/**
 * The counters of a log, since it was opened.
 *
 * @param syncs how long the disk was waited for, each time
 * @param committedRecords records told to be durable
 * @param committedEntries Raft entries that carried those records; 0 without replication
 * @param uncommittedBytes bytes that wait for it now
 */
public record LogStats(
        Durations syncs, long committedRecords, long committedEntries, long uncommittedBytes) {}
