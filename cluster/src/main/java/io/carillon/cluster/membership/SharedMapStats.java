package io.carillon.cluster.membership;

/**
 * The counters of a {@link SharedMap}, since it was opened.
 *
 * @param waiting changes of this node's part that are currently unwritten
 * @param written entries and removals written
 * @param failures writes and sweeps that failed, and were retried
 * @param overflows changes of other nodes that were dropped, so that their parts were read again
 */
public record SharedMapStats(int waiting, long written, long failures, long overflows) {}
