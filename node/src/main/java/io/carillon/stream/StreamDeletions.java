package io.carillon.stream;

import io.carillon.metadata.MetadataStore;
import io.carillon.metadata.MetadataTable;
import io.carillon.metadata.MetadataWrite;
import java.util.HashMap;
import java.util.Map;

/** The record that a stream was deleted: the only reason for a shard to drop a partition. */
public final class StreamDeletions {

    /** A row for each name that was ever deleted. Its revision is the name's current generation. */
    public static final MetadataTable TABLE = MetadataTable.global("stream-deletions");

    private StreamDeletions() {}

    /**
     * Drops all data under a name. Belongs in the batch that deletes the definition, if there is
     * one.
     */
    public static MetadataWrite of(String name) {
        return MetadataWrite.put(TABLE, name, new byte[] {1});
    }

    public static Map<String, Long> generations(MetadataStore store) {
        Map<String, Long> all = new HashMap<>();
        store.local(TABLE).forEach((name, row) -> all.put(name, row.revision()));
        return all;
    }
}
