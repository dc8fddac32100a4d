package io.carillon.bytes;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class PackedTableTest {
    @Test
    void agreesWithASortedMapWhileItGrows() {
        PackedTable table = new PackedTable(2);
        NavigableMap<Long, Long> model = new TreeMap<>(Long::compareUnsigned);
        Random random = new Random(1);
        for (long step = 0; step < 10_000; step++) {
            // Keys on both sides of bucket boundaries.
            long key = (random.nextLong() << 53) - random.nextInt(2);
            if (model.remove(key) == null) {
                model.put(key, step);
                table.add(key, step);
                assertEquals(step, table.bucket(key)[table.seek(table.bucket(key), key) + 1]);
            } else {
                table.remove(key);
            }
            long last = key | -1L >>> 5;
            List<Map.Entry<Long, Long>> rows = new ArrayList<>();
            table.forEach(
                    key, last, (bucket, at) -> rows.add(Map.entry(bucket[at], bucket[at + 1])));
            assertEquals(List.copyOf(model.subMap(key, true, last, true).entrySet()), rows);
        }
        table.reserve(100_000);
        assertEquals(model.size(), table.size());
        table.forEach(0, -1, (bucket, at) -> table.remove(bucket[at]));
        assertEquals(0, table.size());
    }
}
