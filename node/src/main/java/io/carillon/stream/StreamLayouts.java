package io.carillon.stream;

import io.carillon.metadata.MetadataRow;
import io.carillon.metadata.MetadataStore;
import io.carillon.metadata.MetadataTable;
import io.carillon.metadata.MetadataWrite;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The stored layouts of streams that have gained partitions or are defined in files. From feature
 * level 4 on.
 */
public record StreamLayouts(MetadataStore store) {

    /** By name. A row is deleted with its stream. */
    public static final MetadataTable TABLE = MetadataTable.global("stream-layouts");

    /** Also of a stream that has lost its definition. */
    public StreamLayout of(StreamId id) {
        return decode(row(id), id);
    }

    /**
     * The layout for a definition, which may have any number of partitions that its stream had. One
     * in a file may ask for more.
     */
    public StreamLayout ofDeclared(StreamId declared, boolean inFile) {
        MetadataRow row = row(declared);
        StreamLayout stored = row == null ? null : StreamLayout.decode(row.value());
        return stored != null
                        && (inFile
                                ? declared.partitions() >= stored.id().partitions()
                                : stored.counts().contains(declared.partitions()))
                        && stored.id().equals(declared.withPartitions(stored.id().partitions()))
                ? stored
                : StreamLayout.initial(declared);
    }

    /** Announces more partitions. Belongs in the batch that changes the definition. */
    public MetadataWrite grow(StreamId id, int count) {
        MetadataRow row = row(id);
        return replace(row, decode(row, id).growingTo(count));
    }

    /**
     * Stores a file-defined stream's original count, and announces a higher one. The row of another
     * stream with that name stays, since its data may be wanted again.
     */
    public CompletableFuture<?> followFile(StreamId id, int count) {
        MetadataRow row = row(id);
        return row == null || StreamLayout.decode(row.value()).id().generation() < id.generation()
                ? store.commit(replace(row, StreamLayout.initial(id)))
                : update(id, layout -> layout.growingTo(count));
    }

    /** Fails if the row has changed elsewhere. */
    public CompletableFuture<?> update(StreamId id, UnaryOperator<StreamLayout> change) {
        MetadataRow row = row(id);
        StreamLayout before = decode(row, id);
        StreamLayout next = change.apply(before);
        return next.equals(before)
                ? CompletableFuture.completedFuture(null)
                : store.commit(replace(row, next));
    }

    private @Nullable MetadataRow row(StreamId id) {
        return store.local(TABLE).get(id.name());
    }

    private static StreamLayout decode(@Nullable MetadataRow row, StreamId id) {
        StreamLayout stored = row == null ? null : StreamLayout.decode(row.value());
        return stored != null && stored.id().equals(id) ? stored : StreamLayout.initial(id);
    }

    private static MetadataWrite replace(@Nullable MetadataRow row, StreamLayout next) {
        return MetadataWrite.put(TABLE, next.id().name(), next.encode())
                .ifRevision(row == null ? MetadataWrite.ABSENT : row.revision());
    }
}
