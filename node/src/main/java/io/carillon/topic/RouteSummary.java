package io.carillon.topic;

import io.carillon.loop.AnyThread;
import io.carillon.mqtt.packet.Topic;
import io.carillon.topic.SummaryPage.Fingerprint;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.Nullable;

/**
 * The routes to all evicted sessions of the cluster, as hashes of their filters. A false positive
 * costs a message that the shard discards. Changed inside the trie's writer lock, read without one.
 */
@AnyThread
public final class RouteSummary {
    // An entry has 24 bits of the hash, 16 of the delivery loop, and 24 of a reference count.
    private static final int TAG_BITS = 24;
    private static final int COUNT_BITS = 24;
    private static final int TAG_SHIFT = Long.SIZE - TAG_BITS;
    private static final int BUCKETS = 1 << (FilterShape.HASH_BITS - TAG_BITS);
    private static final int PAGE_OVERHEAD_BYTES = 160;
    private static final int SHAPES_MAX = 64;
    private static final long[] EMPTY = {};

    /**
     * Clients choose filters, and must not be able to fill one bucket. Odd, so it loses no bits.
     */
    private final long secret = ThreadLocalRandom.current().nextLong() | 1;

    /** Has a bit for each origin: a page has both while its shard's leadership moves. */
    private final Map<String, Integer> pages = new HashMap<>();

    private final Map<FilterShape, Integer> shapeCounts = new LinkedHashMap<>();
    private volatile List<FilterShape> shapes = List.of();
    private volatile AtomicReferenceArray<long @Nullable []> buckets =
            new AtomicReferenceArray<>(0);
    private final Map<Integer, Match> proxies = new ConcurrentHashMap<>();
    private final AtomicLong bytes = new AtomicLong();

    /** Who has added a page. */
    public enum Origin {
        LOCAL_LEADER,
        PEER
    }

    /** Stands for a shard's evicted sessions in a match. */
    public static final class Proxy extends RemoteSubscribers {
        private Proxy(int deliveryLoop) {
            super(deliveryLoop, "evicted sessions");
        }
    }

    RouteSummary() {}

    /** Each costs every match one hash look-up. */
    public List<FilterShape> shapes() {
        return shapes;
    }

    /** Adds the shapes of the filters to those in use; returns false if that would be too many. */
    public static boolean admit(List<Fingerprint> filters, Set<FilterShape> inUse) {
        List<FilterShape> added =
                filters.stream()
                        .map(Fingerprint::shape)
                        .filter(shape -> !inUse.contains(shape))
                        .distinct()
                        .toList();
        return added.isEmpty()
                || (inUse.size() + added.size() <= SHAPES_MAX && inUse.addAll(added));
    }

    /** Estimated heap use. */
    public long bytes() {
        return bytes.get();
    }

    /** The filters that match the topic and that a shard's evicted sessions may have. */
    public List<String> filters(Topic topic, int deliveryLoop) {
        List<String> filters = new ArrayList<>(1);
        for (FilterShape shape : shapes) {
            if (addTo(Match.NONE, shape, topic).targets(deliveryLoop).size() > 0) {
                filters.add(Objects.requireNonNull(shape.filterFor(topic)));
            }
        }
        return filters;
    }

    /** The match, with a proxy for each shard that may have evicted subscribers. */
    Match addTo(Match loaded, Topic topic) {
        Match match = loaded;
        List<FilterShape> all = shapes;
        for (int i = 0; i < all.size(); i++) {
            match = addTo(match, all.get(i), topic);
        }
        return match;
    }

    private Match addTo(Match found, FilterShape shape, Topic topic) {
        long hash = shape.hash(topic.utf8());
        if (hash == FilterShape.NO_MATCH) {
            return found;
        }
        Match match = found;
        long tag = key(hash, 0) >>> TAG_SHIFT;
        for (long entry : bucket(hash)) {
            if (entry >>> TAG_SHIFT == tag) {
                match =
                        match.union(
                                Objects.requireNonNull(
                                        proxies.get((int) (entry >>> COUNT_BITS) & 0xFFFF)));
            }
        }
        return match;
    }

    /** Adds or removes a page; returns true if that can alter a match. */
    boolean set(int deliveryLoop, String page, Origin origin, boolean present) {
        int bit = origin == Origin.PEER ? 1 : 2;
        int before = pages.getOrDefault(page, 0);
        int after = present ? before | bit : before & ~bit;
        boolean changes = (before == 0) != (after == 0);
        if (changes) {
            count(deliveryLoop, page, present ? 1 : -1);
        }
        // The key is the newest origin's copy of the text, since the other is about to go.
        if (present || after == 0) {
            pages.remove(page);
        }
        if (after != 0) {
            pages.put(page, after);
        }
        return changes;
    }

    private void count(int deliveryLoop, String page, int by) {
        if (buckets.length() == 0) {
            buckets = new AtomicReferenceArray<>(BUCKETS);
        }
        proxies.computeIfAbsent(deliveryLoop, loop -> Match.of(new Proxy(loop).target()));
        for (List<Fingerprint> filters : SummaryPage.decode(page).values()) {
            for (Fingerprint filter : filters) {
                count(filter.hash(), deliveryLoop, by);
                shapeCounts.merge(filter.shape(), by, Integer::sum);
            }
        }
        shapeCounts.values().removeIf(count -> count == 0);
        shapes = List.copyOf(shapeCounts.keySet());
        bytes.addAndGet((long) by * (page.length() + PAGE_OVERHEAD_BYTES));
    }

    private void count(long hash, int deliveryLoop, int by) {
        long[] bucket = bucket(hash);
        long key = key(hash, deliveryLoop);
        int at = 0;
        while (at < bucket.length && bucket[at] >>> COUNT_BITS != key >>> COUNT_BITS) {
            at++;
        }
        if (at < bucket.length && bucket[at] + by != key) {
            bucket[at] += by; // readers ignore the count
            return;
        }
        long[] changed = Arrays.copyOf(bucket, bucket.length + by);
        if (at < changed.length) {
            changed[at] = by > 0 ? key + 1 : bucket[changed.length];
        }
        buckets.set(index(hash), changed);
        bytes.addAndGet((long) by * Long.BYTES);
    }

    private long[] bucket(long hash) {
        long[] bucket = buckets.get(index(hash));
        return bucket == null ? EMPTY : bucket;
    }

    private int index(long hash) {
        return (int) ((hash * secret) >>> TAG_BITS) & (BUCKETS - 1);
    }

    private long key(long hash, int deliveryLoop) {
        return (hash * secret) << TAG_SHIFT | (long) deliveryLoop << COUNT_BITS;
    }
}
