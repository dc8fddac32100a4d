package io.carillon.net.loop;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The queue from other threads to a loop: they push, the loop takes all at once. What one thread
 * pushes comes out in its order. Each entry carries the bytes of all below it, so that the sum is
 * known without a second counter. No lock; bounded by those who push, who look at {@link #bytes}.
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

    /** Adds an item; returns true if there was none: then the loop has to be woken. Any thread. */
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

    /** Takes out all items, in order. On the loop. */
    void drain(Consumer<T> action) {
        // Entries are only read: writing to one would take it from the cache of its maker first.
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

    /** The bytes of all items that wait. Any thread. */
    long bytes() {
        Entry<T> entry = top.get();
        return entry == null ? 0 : entry.bytes;
    }
}
