package io.carillon.node.guard;

import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.lang.management.MemoryUsage;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Measures how full the heap still is after a collection, in percent: what is garbage already
 * doesn't count. Nothing is short of memory if there was no collection for ten seconds; so a node
 * that stands still for want of memory goes on, and finds out.
 */
public final class HeapPressure implements IntSupplier {
    private static final long FRESH_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** Where objects grow old: the other pools are empty after a collection, or small. */
    private final List<MemoryPoolMXBean> pools =
            ManagementFactory.getMemoryPoolMXBeans().stream()
                    .filter(pool -> pool.getType() == MemoryType.HEAP)
                    .filter(MemoryPoolMXBean::isUsageThresholdSupported)
                    .toList();

    private final List<GarbageCollectorMXBean> collectors =
            ManagementFactory.getGarbageCollectorMXBeans();
    private long collections;
    private long collectedNanos = System.nanoTime();

    /** One thread. */
    @Override
    public int getAsInt() {
        long count =
                collectors.stream().mapToLong(GarbageCollectorMXBean::getCollectionCount).sum();
        long now = System.nanoTime();
        if (count != collections) {
            collections = count;
            collectedNanos = now;
        }
        return now - collectedNanos > FRESH_NANOS
                ? 0
                : pools.stream()
                        .mapToInt(pool -> percent(pool.getCollectionUsage(), pool.getUsage()))
                        .max()
                        .orElse(0);
    }

    /** Young collections free large buffers without updating the pool's usage after collection. */
    static int percent(@Nullable MemoryUsage left, MemoryUsage now) {
        return left == null || left.getMax() <= 0
                ? 0
                : (int) (Math.min(left.getUsed(), now.getUsed()) * 100 / left.getMax());
    }
}
