package io.carillon.storage;

import java.util.Arrays;

/** Cursors for tests that inspect a whole space. */
public final class Cursors {
    private Cursors() {}

    public static Cursor wholeSpace(StoreView view, Space space) {
        byte[] end = new byte[64];
        Arrays.fill(end, (byte) -1);
        return view.cursor(space, new byte[0], end);
    }
}
