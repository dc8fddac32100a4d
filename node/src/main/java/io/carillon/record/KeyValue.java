package io.carillon.record;

import io.carillon.storage.Batch;
import io.carillon.storage.Space;
import org.jspecify.annotations.Nullable;

/**
 * An encoded row.
 *
 * @param value null if the row is absent or deleted
 */
@SuppressWarnings("ArrayRecordComponent")
public record KeyValue(byte[] key, byte @Nullable [] value) {
    public void applyTo(Batch batch, Space space) {
        if (value == null) {
            batch.delete(space, key);
        } else {
            batch.put(space, key, value);
        }
    }
}
