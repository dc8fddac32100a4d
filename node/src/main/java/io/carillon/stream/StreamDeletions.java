package io.carillon.stream;

import io.carillon.metadata.MetadataStore;
import io.carillon.metadata.MetadataTable;
import io.carillon.metadata.MetadataWrite;
import io.carillon.mqtt.packet.StreamPosition;
import io.carillon.mqtt.packet.TopicFilter;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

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

    /**
     * The same with the stream's end, from which its readers learn whether they missed anything.
     * Never fails.
     */
    public static CompletableFuture<MetadataWrite> of(String name, StreamCatalog catalog) {
        StreamSpec stream = catalog.find(name);
        if (stream == null || !catalog.allowsConsumers()) {
            return CompletableFuture.completedFuture(of(name));
        }
        return catalog.store()
                .resolve(stream.id(), TopicFilter.of("#"), StreamStore.LATEST)
                .thenApply(end -> new StreamPosition(stream.id().key(), end).toString())
                .thenApply(
                        end -> MetadataWrite.put(TABLE, name, end.getBytes(StandardCharsets.UTF_8)))
                .exceptionally(_ -> of(name));
    }

    public static Optional<StreamPosition> lastEnd(MetadataStore store, String name) {
        return Optional.ofNullable(store.local(TABLE).get(name))
                .filter(row -> row.value().length > 1)
                .map(row -> StreamPosition.parse(new String(row.value(), StandardCharsets.UTF_8)));
    }

    public static Map<String, Long> generations(MetadataStore store) {
        Map<String, Long> all = new HashMap<>();
        store.local(TABLE).forEach((name, row) -> all.put(name, row.revision()));
        return all;
    }
}
