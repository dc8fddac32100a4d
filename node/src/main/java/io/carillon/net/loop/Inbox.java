package io.carillon.net.loop;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A lock-free queue from other threads to a loop, which takes all items at once. Each thread's
 * items keep their order. Each entry stores the cumulative bytes, so the total needs no second
 * counter. Producers bound it by checking {@link #bytes}.
 */
final class Inbox<T> {
    private static final class Entry<T> {
        final T item;
        long bytes;
        @Nullable Entry<T> next;

        Entry(T item) {
            this.item = item;
        }
    }

    private final AtomicReference<@Nullable Entry<T>> top = new AtomicReference<>();

    /**
     * Adds an item. Returns true if the queue was empty, so that the loop has to be woken.
     * Thread-safe.
     */
    boolean push(T item, int bytes) {
        Entry<T> entry = new Entry<>(item);
        Entry<T> below;
        do {
            below = top.get();
            entry.next = below;
            entry.bytes = (below == null ? 0 : below.bytes) + bytes;
        } while (!top.compareAndSet(below, entry));
        return below == null;
    }

    /** Removes all items, in order. Called on the loop. */
    void drain(Consumer<T> action) {
        // Entries are only read, because a write would first have to take the cache line from the
        // producer.
        List<T> newestFirst = new ArrayList<>();
        for (Entry<T> entry = top.getAndSet(null); entry != null; entry = entry.next) {
            newestFirst.add(entry.item);
        }
        for (int i = newestFirst.size() - 1; i >= 0; i--) {
            action.accept(newestFirst.get(i));
        }
    }

    boolean isEmpty() {
        return top.get() == null;
    }

    /** Returns the size of all queued items. Thread-safe. */
    long bytes() {
        Entry<T> entry = top.get();
        return entry == null ? 0 : entry.bytes;
    }
}
