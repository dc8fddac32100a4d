package io.carillon.storage.memory;

import java.util.Arrays;
import java.util.NavigableMap;
import java.util.TreeMap;

/** The keys of one space. A cursor shares the map; a write while it is open goes to a copy. */
final class SpaceMap {
    private TreeMap<byte[], byte[]> map = new TreeMap<>(Arrays::compareUnsigned);
    private int readers;

    NavigableMap<byte[], byte[]> forReading() {
        return map;
    }

    /** The map as it is now, which no write changes until it is released. */
    NavigableMap<byte[], byte[]> snapshot() {
        readers++;
        return map;
    }

    /** Ends the use of a snapshot; once for each. */
    @SuppressWarnings("ReferenceEquality") // an equal copy has readers of its own
    void release(NavigableMap<byte[], byte[]> snapshot) {
        if (snapshot == map) {
            readers--;
        }
    }

    NavigableMap<byte[], byte[]> forWriting() {
        if (readers > 0) {
            map = new TreeMap<>(map);
            readers = 0;
        }
        return map;
    }
}
