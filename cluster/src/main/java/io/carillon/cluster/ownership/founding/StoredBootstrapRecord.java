package io.carillon.cluster.ownership.founding;

import io.carillon.storage.Batch;
import io.carillon.storage.Space;
import io.carillon.storage.StorageException;
import io.carillon.storage.Store;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/** The bootstrap record in the node's store, under one key of a shared space. */
public final class StoredBootstrapRecord implements BootstrapStore {
    private static final byte[] KEY = "charter".getBytes(StandardCharsets.US_ASCII);

    private final Store store;
    private final Space space;

    public StoredBootstrapRecord(Store store, Space space) {
        this.store = store;
        this.space = space;
    }

    /**
     * {@inheritDoc}
     *
     * @throws StorageException if it cannot be read, because the node must not bootstrap as if it
     *     had none
     */
    @Override
    public @Nullable BootstrapStatus held() {
        byte[] bytes = store.get(space, KEY);
        try {
            return bytes == null ? null : BootstrapCodec.decode(bytes);
        } catch (IllegalArgumentException e) {
            throw new StorageException(
                    "the bootstrap record of the cluster can't be read: "
                            + e.getMessage()
                            + "; start the release that wrote it, or restore the data directory",
                    e);
        }
    }

    /** Deletes the record, so that the node belongs to no cluster once the batch is written. */
    public void forget(Batch batch) {
        batch.delete(space, KEY);
    }

    @Override
    public void hold(BootstrapStatus status) {
        try (Batch batch = store.newBatch()) {
            batch.put(space, KEY, BootstrapCodec.encode(status));
            store.write(batch);
        }
        store.sync();
    }
}
