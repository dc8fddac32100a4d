package io.carillon.bytes;

import java.util.Arrays;
import java.util.concurrent.atomic.AtomicReferenceArray;

/**
 * A hash table of fixed-width rows of longs, without free slots. A row starts with its key, whose
 * high bits must be evenly distributed. Buckets are sorted by unsigned key and copied on write, so
 * any thread may read while one writes.
 */
public final class PackedTable {
    private static final int BUCKET_ROWS = 32;

    /** Bounds the pause of a resize. Beyond it the buckets get longer. */
    private static final int BUCKETS_MAX = 1 << 16;

    private static final long[] EMPTY = {};

    private final int width;
    private volatile AtomicReferenceArray<long[]> buckets =
            new AtomicReferenceArray<>(new long[][] {EMPTY});
    private int size;

    /** Receives the row that starts at an offset. */
    public interface RowVisitor {
        void visit(long[] bucket, int offset);
    }

    public PackedTable(int width) {
        this.width = width;
    }

    public int size() {
        return size;
    }

    /** Has all rows that share the key's top 16 bits. Callers must not modify it. */
    public long[] bucket(long key) {
        AtomicReferenceArray<long[]> all = buckets;
        return all.get(index(key, all.length()));
    }

    /** The offset of the first row from this key on, or the bucket's length. */
    public int seek(long[] bucket, long key) {
        int low = 0;
        int high = bucket.length / width;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (Long.compareUnsigned(bucket[middle * width], key) < 0) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low * width;
    }

    /** Adds a row whose key is absent. */
    public void add(long... row) {
        long[] bucket = bucket(row[0]);
        int at = seek(bucket, row[0]);
        long[] longer = Arrays.copyOf(bucket, bucket.length + width);
        System.arraycopy(row, 0, longer, at, width);
        System.arraycopy(bucket, at, longer, at + width, bucket.length - at);
        buckets.set(index(row[0], buckets.length()), longer);
        if (++size > BUCKET_ROWS * buckets.length() && buckets.length() < BUCKETS_MAX) {
            grow();
        }
    }

    /** Removes a row that is present. */
    public void remove(long key) {
        long[] bucket = bucket(key);
        int at = seek(bucket, key);
        long[] shorter =
                bucket.length == width ? EMPTY : Arrays.copyOf(bucket, bucket.length - width);
        System.arraycopy(bucket, at + width, shorter, at, shorter.length - at);
        buckets.set(index(key, buckets.length()), shorter);
        size--;
    }

    /** Call before adding many rows in key order, which would otherwise crowd a few buckets. */
    public void reserve(long rows) {
        while (rows > (long) BUCKET_ROWS * buckets.length() && buckets.length() < BUCKETS_MAX) {
            grow();
        }
    }

    /** Visits the rows of an inclusive key range. The visitor may remove the row that it gets. */
    public void forEach(long first, long last, RowVisitor visitor) {
        AtomicReferenceArray<long[]> all = buckets;
        for (int i = index(first, all.length()); i <= index(last, all.length()); i++) {
            long[] bucket = all.get(i);
            for (int at = seek(bucket, first);
                    at < bucket.length && Long.compareUnsigned(bucket[at], last) <= 0;
                    at += width) {
                visitor.visit(bucket, at);
            }
        }
    }

    private void grow() {
        long[][] halves = new long[2 * buckets.length()][];
        int shift = Long.SIZE - Integer.numberOfTrailingZeros(halves.length);
        for (int i = 0; i < halves.length; i += 2) {
            long[] bucket = buckets.get(i / 2);
            int middle = seek(bucket, (i + 1L) << shift);
            halves[i] = slice(bucket, 0, middle);
            halves[i + 1] = slice(bucket, middle, bucket.length);
        }
        buckets = new AtomicReferenceArray<>(halves);
    }

    private static long[] slice(long[] bucket, int from, int to) {
        return from == to ? EMPTY : Arrays.copyOfRange(bucket, from, to);
    }

    private static int index(long key, int count) {
        return (int) ((key >>> Integer.SIZE) * count >>> Integer.SIZE);
    }
}
