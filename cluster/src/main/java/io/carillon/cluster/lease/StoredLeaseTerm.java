package io.carillon.cluster.lease;

import io.carillon.loop.Loop;
import io.carillon.storage.Batch;
import io.carillon.storage.Space;
import io.carillon.storage.Store;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/**
 * Remembers the lease term across restarts, so that a node restarted with a shorter one still
 * honors its earlier promises. Nothing is stored while the term has always been the default.
 */
public final class StoredLeaseTerm {
    private static final byte[] KEY = "lease-term".getBytes(StandardCharsets.US_ASCII);

    private StoredLeaseTerm() {}

    /**
     * Records the term of this start, and returns that of the promises that may still be open. Call
     * it before the first promise. Waits for the disk if the term has grown.
     */
    public static long replace(Store store, Space space, Loop loop, long termMillis) {
        byte[] row = store.get(space, KEY);
        long before = row == null ? LeaseTerms.DEFAULT.millis() : ByteBuffer.wrap(row).getLong();
        if (termMillis > before) {
            write(store, space, termMillis);
            store.sync();
        } else if (termMillis < before) {
            loop.schedule(before, () -> write(store, space, termMillis));
        }
        return before;
    }

    private static void write(Store store, Space space, long termMillis) {
        try (Batch batch = store.newBatch()) {
            batch.put(space, KEY, ByteBuffer.allocate(Long.BYTES).putLong(termMillis).array());
            store.write(batch);
        }
    }
}
