package io.carillon.storage;

import org.jspecify.annotations.Nullable;

/**
 * The readable side of a store: ordered keys and values in {@link Space}s, of a store or of a store
 * with what is not in it yet. Keys compare as unsigned bytes. Errors are {@link StorageException}.
 */
public interface StoreView {

    /** The value of the key, or null; the caller's own copy. */
    byte @Nullable [] get(Space space, byte[] key);

    /**
     * A cursor over a snapshot of the keys from {@code from} (inclusive) to {@code to} (exclusive,
     * not below {@code from}); it stands nowhere until a seek. To be closed.
     *
     * <p>Keep the range tight: a move steps over every tombstone up to the next live key or the
     * bound.
     */
    Cursor cursor(Space space, byte[] from, byte[] to);

    /** Estimates a range from the indexes, without reading its rows. A store in memory has none. */
    default Footprint footprint(Space space, byte[] from, byte[] to) {
        return Footprint.NONE;
    }
}
