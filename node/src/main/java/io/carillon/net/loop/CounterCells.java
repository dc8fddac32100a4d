package io.carillon.net.loop;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;

/**
 * Numbers that one event loop adds to, without contention, and any thread reads. In memory they lie
 * apart from everything else: two loops that write to one cache line take it from each other with
 * each message, which costs more than all else that they do for it.
 */
final class CounterCells {
    /** Two cache lines of longs: processors fetch them in pairs. */
    private static final int APART = 16;

    private static final VarHandle CELL = MethodHandles.arrayElementVarHandle(long[].class);

    private final long[] cells;

    CounterCells(int count) {
        cells = new long[APART + count + APART];
    }

    /** Adds, and returns the sum. On the loop; a plain store, which others may see late. */
    long add(int cell, long n) {
        cells[APART + cell] += n;
        return cells[APART + cell];
    }

    long get(int cell) {
        return (long) CELL.getOpaque(cells, APART + cell);
    }
}
