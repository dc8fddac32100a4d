package io.carillon.stream;

import java.util.List;

/**
 * Committed, unexpired messages, merged by arrival time. A page may be short or empty before the
 * end.
 *
 * @param next the position after this page; it also advances over messages that do not match
 * @param overtaken how many offsets retention by age or size removed ahead of the position,
 *     matching or not
 * @param atEnd whether all available partitions were read to their end
 * @param unavailable whether a partition could not be read; its position is unchanged
 */
@SuppressWarnings("ArrayRecordComponent")
public record StreamPage(
        List<StreamEntry> entries,
        long[] next,
        long overtaken,
        boolean atEnd,
        boolean unavailable) {}
