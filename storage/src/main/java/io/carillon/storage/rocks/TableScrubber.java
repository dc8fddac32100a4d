package io.carillon.storage.rocks;

import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Queue;
import org.rocksdb.LiveFileMetaData;

/**
 * Verifies the checksums of all table files in turn, so that corruption is found while other
 * replicas are intact.
 */
public final class TableScrubber {

    private static final long PASS_PAUSE_MILLIS = 15_000;

    private final RocksStore store;
    private final long bytesPerSecond;
    private final Queue<LiveFileMetaData> remaining = new ArrayDeque<>();

    TableScrubber(RocksStore store, long bytesPerSecond) {
        this.bytesPerSecond = bytesPerSecond;
        this.store = store;
    }

    /** A rate of 0 verifies nothing. */
    public static AutoCloseable start(RocksStore store, long bytesPerSecond) {
        return StoreTask.start(
                "store-scrub", store, new TableScrubber(store, bytesPerSecond)::step);
    }

    /** Verifies one file, or lists those of the next pass. Returns the milliseconds to pause. */
    long step() {
        if (bytesPerSecond == 0 || store.corruption() != null) {
            return Long.MAX_VALUE;
        }
        LiveFileMetaData table = remaining.poll();
        if (table == null) {
            remaining.addAll(store.maintain(db -> db.rocks().getLiveFilesMetaData()));
            return PASS_PAUSE_MILLIS;
        }
        Path file = Path.of(table.path(), table.fileName());
        store.verify(file);
        return file.toFile().length() * 1_000 / bytesPerSecond;
    }
}
