package io.carillon.shard.api;

import io.carillon.record.RetainedRow;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Some of the retained messages that match a filter, possibly from several shards.
 *
 * @param rows the messages; none of them expired when read
 * @param next the query for the rest, or null at the end
 * @param stalled true if the first shard of {@code next} cannot be read now
 */
public record RetainedPage(List<RetainedRow> rows, @Nullable RetainedQuery next, boolean stalled) {
    public RetainedPage(List<RetainedRow> rows, @Nullable RetainedQuery next) {
        this(rows, next, false);
    }

    public static RetainedPage unavailable(RetainedQuery query) {
        return new RetainedPage(List.of(), query, true);
    }
}
