package io.carillon.net.loop;

import java.util.concurrent.atomic.AtomicLongArray;

/**
 * Numbers that one event loop adds to, without contention, and any thread reads. In memory they lie
 * apart from everything else: two loops that write to one cache line take it from each other with
 * each message, which costs more than all else that they do for it.
 */
final class CounterCells {
    /** Two cache lines of longs: processors fetch them in pairs. */
    private static final int APART = 16;

    private final AtomicLongArray cells;

    CounterCells(int count) {
        cells = new AtomicLongArray(APART + count + APART);
    }

    /** Adds, and returns the sum. On the loop. */
    long add(int cell, long n) {
        long sum = cells.getPlain(APART + cell) + n;
        cells.setOpaque(APART + cell, sum);
        return sum;
    }

    long get(int cell) {
        return cells.getOpaque(APART + cell);
    }
}
