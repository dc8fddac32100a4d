package io.carillon.storage;

/**
 * Iterates over a space's keys in order, on a snapshot taken when it was opened. Not thread-safe.
 */
public interface Cursor extends AutoCloseable {

    /** Moves to the first key at or after the given one; false if there is none. */
    boolean seek(byte[] key);

    /** Moves to the last key at or before the given one; false if there is none. */
    boolean seekBack(byte[] key);

    /** Moves to the next key; false if there is none. */
    boolean next();

    /** Moves to the previous key; false if there is none. */
    boolean previous();

    /** Returns a copy of the current key. */
    byte[] key();

    /** Returns a copy of the current value. */
    byte[] value();

    @Override
    void close();
}
