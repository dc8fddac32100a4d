package io.carillon.auth.password;

import io.carillon.loop.AnyThread;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A bounded queue whose sources take turns. One source may fill it until another needs a place. */
@AnyThread
final class FairQueue<T> {
    private final int sizeMax;
    private final LinkedHashMap<String, Deque<T>> bySource = new LinkedHashMap<>();
    private final String urgent;
    private boolean urgentWasLast;
    private int size;

    /**
     * @param urgent the source that gets every second turn
     */
    FairQueue(int sizeMax, String urgent) {
        this.urgent = urgent;
        this.sizeMax = sizeMax;
    }

    /**
     * If the queue is full, removes and returns the newest item of the source that has the most.
     */
    synchronized @Nullable T add(String source, T item) {
        Deque<T> longest = bySource.computeIfAbsent(source, _ -> new ArrayDeque<>());
        longest.add(item);
        if (size < sizeMax) {
            size++;
            return null;
        }
        for (Deque<T> each : bySource.values()) {
            longest = each.size() > longest.size() ? each : longest;
        }
        T dropped = longest.removeLast();
        if (longest.isEmpty()) {
            bySource.remove(source); // only the own source can have become empty
        }
        return dropped;
    }

    /** The queue must not be empty. */
    synchronized T remove() {
        Deque<T> urgentItems = bySource.get(urgent);
        if (urgentItems != null && !urgentWasLast) {
            bySource.putFirst(urgent, urgentItems);
        }
        Map.Entry<String, Deque<T>> next = bySource.pollFirstEntry();
        urgentWasLast = next.getKey().equals(urgent);
        T item = next.getValue().removeFirst();
        size--;
        if (!next.getValue().isEmpty()) {
            bySource.put(next.getKey(), next.getValue());
        }
        return item;
    }
}
