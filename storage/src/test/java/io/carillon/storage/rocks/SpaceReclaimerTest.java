package io.carillon.storage.rocks;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.carillon.storage.Batch;
import io.carillon.storage.Space;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.LiveFileMetaData;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/** Disk usage follows the live data, and a backlog of flushes is reported before it blocks. */
class SpaceReclaimerTest {
    private static final Space QUEUE = new Space("queue");
    private static final long MIB = 1 << 20;
    private static final int ROWS_PER_MIB = 16;

    private final Path directory;
    private final byte[] row = new byte[(int) MIB / ROWS_PER_MIB];
    private RocksStore store;
    private SpaceReclaimer reclaimer;
    private long freeBytes = 500 * MIB;

    SpaceReclaimerTest(@TempDir Path directory) {
        this.directory = directory;
        new Random(1).nextBytes(row);
        store = RocksStore.open(directory, List.of(QUEUE), RocksSettings.DEFAULT);
        reclaimer = new SpaceReclaimer(store, () -> freeBytes);
        reclaimer.check(0);
    }

    @AfterEach
    void close() {
        store.close();
    }

    @Test
    void deletedRowsAreFreedWithoutFurtherWritesAlsoAfterARestart() {
        put(0, 60);
        delete(0, 59);
        store.close();
        store = RocksStore.open(directory, List.of(QUEUE), RocksSettings.DEFAULT);
        reclaimer = new SpaceReclaimer(store, () -> freeBytes);

        assertShrinksTo(10);
        assertArrayEquals(row, store.get(QUEUE, key(59 * ROWS_PER_MIB)));
    }

    @Test
    void aDeletedRangeIsFreed() {
        put(0, 60);
        try (Batch batch = store.newBatch()) {
            batch.deleteRange(QUEUE, key(0), key(59 * ROWS_PER_MIB));
            store.write(batch);
        }

        assertShrinksTo(10);
        assertArrayEquals(row, store.get(QUEUE, key(59 * ROWS_PER_MIB)));
    }

    @Test
    void theWriteAheadLogOfAQuietStoreIsFreed() {
        freeBytes = Long.MAX_VALUE;
        reclaimer.check(0);
        assertFalse(store.isShortOfSpace());
        put(0, 20);
        delete(0, 20);

        assertShrinksTo(2);
    }

    @Test
    void theWriteAheadLogIsFreedWhenTheLastFlushesOverlap() throws RocksDBException {
        freeBytes = Long.MAX_VALUE;
        reclaimer.check(0);
        RocksDB rocks = store.maintain(OpenDb::rocks);
        rocks.pauseBackgroundWork();
        store.emptyWriteBuffers(); // queues the flush of the store's format marker
        put(0, 20);
        delete(0, 20);
        store.emptyWriteBuffers();
        rocks.continueBackgroundWork();

        assertShrinksTo(2);
    }

    @Test
    @Tag("slow")
    void aQueueThatIsCutAtItsHeadStaysNearItsSizeAndKeepsItsMiddle() {
        put(0, 300);
        for (int head = 0; head < 400; head += 20) {
            Set<String> before = tables();
            for (int i = head; i < head + 20; i++) {
                put(300 + i, 301 + i);
                delete(i, i + 1);
            }
            assertShrinksTo(350);
            long kept = tables().stream().filter(before::contains).count();
            assertTrue(
                    head == 0 || kept >= before.size() / 3,
                    kept + " of " + before.size() + " files were kept");
        }
    }

    @Test
    void aCompactionThatMayNotFitDoesNotStart() {
        put(0, 6);
        store.flush(QUEUE);
        delete(0, 1);
        freeBytes = 4 * MIB;
        Set<String> before = tables();

        reclaimer.check(10);

        assertTrue(tables().containsAll(before));
    }

    @Test
    @Timeout(60)
    void aStallIsReportedWhileWritesStillReturn() throws RocksDBException {
        RocksDB rocks = store.maintain(OpenDb::rocks);
        rocks.pauseBackgroundWork();
        for (int i = 0; i < 32 && !store.isStalled(); i++) {
            put(i, i + 1);
        }
        boolean stalled = store.isStalled();
        long blocked =
                store.read(RocksFigure.WRITES_STOPPED) + store.read(RocksFigure.DELAYED_WRITE_RATE);
        rocks.continueBackgroundWork();
        store.flushAll();
        put(40, 41);

        assertTrue(stalled);
        assertEquals(0, blocked);
        assertFalse(store.isStalled());
    }

    /** RocksDB's own compactions have temporary files, so they end first. */
    private void assertShrinksTo(long mib) {
        reclaimer.check(2);
        reclaimer.check(2);
        long bytes =
                store.maintain(
                        db -> {
                            db.rocks().pauseBackgroundWork();
                            long settled = store.diskBytes();
                            db.rocks().continueBackgroundWork();
                            return settled;
                        });
        assertTrue(bytes <= mib * MIB, bytes / MIB + " MiB");
    }

    private Set<String> tables() {
        return store.maintain(db -> db.rocks().getLiveFilesMetaData()).stream()
                .map(LiveFileMetaData::fileName)
                .collect(Collectors.toSet());
    }

    private void put(int fromMib, int toMib) {
        write(fromMib, toMib, (batch, key) -> batch.put(QUEUE, key, row));
    }

    private void delete(int fromMib, int toMib) {
        write(fromMib, toMib, (batch, key) -> batch.deleteOnce(QUEUE, key));
    }

    private void write(int fromMib, int toMib, BiConsumer<Batch, byte[]> change) {
        try (Batch batch = store.newBatch()) {
            for (int i = fromMib * ROWS_PER_MIB; i < toMib * ROWS_PER_MIB; i++) {
                change.accept(batch, key(i));
                store.write(batch);
            }
        }
    }

    private static byte[] key(int number) {
        return ByteBuffer.allocate(Integer.BYTES).putInt(number).array();
    }
}
