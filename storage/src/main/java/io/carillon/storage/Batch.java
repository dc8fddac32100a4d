package io.carillon.storage;

/** Changes that are applied atomically. Not thread-safe. */
public interface Batch extends AutoCloseable {

    void put(Space space, byte[] key, byte[] value);

    void delete(Space space, byte[] key);

    /**
     * Deletes a key that was put exactly once since it last did not exist. Cheaper than {@link
     * #delete}, but undefined for a key that was overwritten, or that is sometimes deleted with
     * that method.
     */
    void deleteOnce(Space space, byte[] key);

    /**
     * Deletes the keys from {@code from} (inclusive) to {@code to} (exclusive). An empty or
     * inverted range deletes nothing.
     */
    void deleteRange(Space space, byte[] from, byte[] to);

    boolean isEmpty();

    /** Returns the approximate encoded size, or 0 if the batch is empty. */
    long sizeBytes();

    /** Discards all changes. */
    void clear();

    @Override
    void close();
}
