package io.carillon.api;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.TreeSet;
import java.util.function.ToIntFunction;

/**
 * The first of many things in an order, each once: whoever goes through a large set without an
 * order keeps no more than a page.
 */
public final class PageOf<T> {
    private final TreeSet<T> first;
    private final int size;
    private boolean more;

    /**
     * An empty page.
     *
     * @param size how many it takes, at least 1
     */
    public PageOf(Comparator<? super T> order, int size) {
        this.first = new TreeSet<>(order);
        this.size = size;
    }

    /** Offers a thing that stands behind the page before. */
    public void add(T thing) {
        if (first.size() == size && first.comparator().compare(thing, first.last()) > 0) {
            more = true;
        } else if (first.add(thing) && first.size() > size) {
            first.pollLast();
            more = true;
        }
    }

    /**
     * What it has, in order; not all of it if that is much.
     *
     * @param bytes how large a thing is
     * @param bytesMax of those before the last one
     */
    public List<T> things(ToIntFunction<T> bytes, int bytesMax) {
        List<T> things = new ArrayList<>(first.size());
        long sum = 0;
        for (T thing : first) {
            if (sum > bytesMax) {
                more = true;
                break;
            }
            things.add(thing);
            sum += bytes.applyAsInt(thing);
        }
        return things;
    }

    /** True if neither this item nor a later one can change the page. */
    public boolean endsBefore(T item) {
        return more && first.comparator().compare(item, first.last()) > 0;
    }

    /** True if there are more than {@link #things} gave. */
    public boolean hasMore() {
        return more;
    }
}
