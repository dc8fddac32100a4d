package io.carillon.net.loop;

/** The counts of one event loop: it alone adds, without contention; any thread reads. */
@SuppressWarnings("EnumOrdinal") // the index of an array that never leaves this object
public final class NetCounts {
    private final CounterCells counts = new CounterCells(NetCount.values().length);

    public void add(NetCount count, long n) {
        counts.add(count.ordinal(), n);
    }

    public void increment(NetCount count) {
        add(count, 1);
    }

    long get(NetCount count) {
        return counts.get(count.ordinal());
    }
}
