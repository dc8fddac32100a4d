package io.carillon.storage.rocks;

import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.rocksdb.LiveFileMetaData;

/**
 * Verifies the checksums of each table file once it is written, and then daily, so that corruption
 * is found while other replicas are intact. A restart verifies all files.
 */
public final class TableScrubber {
    private static final long PASS_PAUSE_MILLIS = 15_000;
    private static final long REPEAT_NANOS = TimeUnit.DAYS.toNanos(1);

    /** RocksDB never changes a table, so a new modification time shows that another program has. */
    private record Table(Path file, long modifiedMillis) {}

    private final RocksStore store;
    private final long bytesPerSecond;
    private final LongSupplier nanoTime;
    private final Map<Table, Long> verifiedNanos = new HashMap<>();
    private final Queue<Table> remaining = new ArrayDeque<>();

    TableScrubber(RocksStore store, long bytesPerSecond, LongSupplier nanoTime) {
        this.bytesPerSecond = bytesPerSecond;
        this.store = store;
        this.nanoTime = nanoTime;
    }

    /** A rate of 0 verifies nothing. */
    public static AutoCloseable start(RocksStore store, long bytesPerSecond) {
        return StoreTask.start(
                "store-scrub",
                store,
                new TableScrubber(store, bytesPerSecond, System::nanoTime)::step);
    }

    /** Verifies one file, or lists those of the next pass. Returns the milliseconds to pause. */
    long step() {
        if (bytesPerSecond == 0 || store.corruption() != null) {
            return Long.MAX_VALUE;
        }
        Table table = remaining.poll();
        if (table == null) {
            listDueTables();
            return PASS_PAUSE_MILLIS;
        }
        store.verify(table.file());
        verifiedNanos.put(table, nanoTime.getAsLong());
        return table.file().toFile().length() * 1_000 / bytesPerSecond;
    }

    private void listDueTables() {
        Set<Table> live = new LinkedHashSet<>();
        for (LiveFileMetaData each : store.maintain(db -> db.rocks().getLiveFilesMetaData())) {
            Path file = Path.of(each.path(), each.fileName());
            live.add(new Table(file, file.toFile().lastModified()));
        }
        long now = nanoTime.getAsLong();
        verifiedNanos.keySet().retainAll(live);
        verifiedNanos.values().removeIf(verified -> now - verified >= REPEAT_NANOS);
        live.removeAll(verifiedNanos.keySet());
        remaining.addAll(live);
    }
}
