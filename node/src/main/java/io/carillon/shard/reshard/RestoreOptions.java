package io.carillon.shard.reshard;

import io.carillon.metadata.MetadataTable;
import java.util.Set;

/**
 * How a restore treats the rows of a backup.
 *
 * @param renewSessions whether the expiry interval of each offline session restarts at {@code
 *     nowMillis}
 * @param omitted metadata tables that are left out
 */
public record RestoreOptions(
        boolean qos0WhileOffline,
        long nowMillis,
        boolean renewSessions,
        Set<MetadataTable> omitted) {}
