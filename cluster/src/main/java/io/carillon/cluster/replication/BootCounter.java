package io.carillon.cluster.replication;

import io.carillon.storage.Batch;
import io.carillon.storage.Space;
import io.carillon.storage.Store;
import io.carillon.storage.StoreView;
import java.nio.ByteBuffer;

/** Counts a node's starts in its store, so that each start has its own generation. */
final class BootCounter {
    private static final byte[] KEY = {'b', 'o', 'o', 't', 's'};

    private BootCounter() {}

    /** Counts this start, and returns its number, from 1. The count is durable on return. */
    static long next(Store store, Space space) {
        long number = 1 + last(store, space);
        try (Batch batch = store.newBatch()) {
            put(batch, space, number);
            store.write(batch);
        }
        store.sync();
        return number;
    }

    /** The number of the last start; 0 if there was none. */
    static long last(StoreView store, Space space) {
        byte[] last = store.get(space, KEY);
        return last == null ? 0 : ByteBuffer.wrap(last).getLong();
    }

    /** Sets the count, so that the next start gets a higher number. */
    static void put(Batch batch, Space space, long number) {
        batch.put(space, KEY, ByteBuffer.allocate(Long.BYTES).putLong(number).array());
    }
}
