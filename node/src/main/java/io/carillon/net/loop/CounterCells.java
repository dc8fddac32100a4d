package io.carillon.net.loop;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;

/**
 * Counters that one event loop updates without contention and any thread reads. They are padded
 * against false sharing: two loops that write to one cache line would take it from each other for
 * each message, which costs more than the rest of its processing.
 */
final class CounterCells {
    /** Two cache lines of longs, because CPUs fetch lines in pairs. */
    private static final int APART = 16;

    private static final VarHandle CELL = MethodHandles.arrayElementVarHandle(long[].class);

    private final long[] cells;

    CounterCells(int count) {
        cells = new long[APART + count + APART];
    }

    /**
     * Adds to a counter and returns the sum. Called on the loop. It is a plain store, which other
     * threads may see late.
     */
    long add(int cell, long n) {
        cells[APART + cell] += n;
        return cells[APART + cell];
    }

    long get(int cell) {
        return (long) CELL.getOpaque(cells, APART + cell);
    }
}
