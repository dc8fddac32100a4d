package io.carillon.cluster.replication.raft.store;

import io.carillon.bytes.FieldWriter;
import io.carillon.cluster.DiskId;
import io.carillon.storage.Batch;
import io.carillon.storage.Store;
import java.nio.ByteBuffer;
import java.util.Random;

/** The stored rows about the node itself: its disk ID and its number of starts. */
public record NodeRows(DiskId disk, long start) {
    private static final byte[] DISK = {0, 0};
    private static final byte[] STARTS = {0, 1};

    /**
     * Counts a start, and assigns an ID to a new disk. Also syncs all earlier writes, so that
     * nothing read from now on can be lost in a crash.
     */
    public static NodeRows begin(Store store, long seed) {
        byte[] diskRow = store.get(GroupRows.SPACE, DISK);
        byte[] startsRow = store.get(GroupRows.SPACE, STARTS);
        long start = 1 + (startsRow == null ? 0 : ByteBuffer.wrap(startsRow).getLong());
        DiskId disk;
        try (Batch batch = store.newBatch()) {
            if (diskRow == null) {
                disk = DiskId.random(new Random(seed));
                batch.put(
                        GroupRows.SPACE,
                        DISK,
                        new FieldWriter(16).putLong(disk.high()).putLong(disk.low()).toBytes());
            } else {
                disk = diskOf(diskRow);
            }
            batch.put(GroupRows.SPACE, STARTS, GroupRows.longBytes(start));
            store.write(batch);
        }
        store.sync();
        return new NodeRows(disk, start);
    }

    /**
     * Returns the disk ID.
     *
     * @throws IllegalStateException if no cluster node has used the store
     */
    public static DiskId disk(Store store) {
        byte[] row = store.get(GroupRows.SPACE, DISK);
        if (row == null) {
            throw new IllegalStateException("this store has never been used by a cluster node");
        }
        return diskOf(row);
    }

    private static DiskId diskOf(byte[] row) {
        ByteBuffer in = ByteBuffer.wrap(row);
        return new DiskId(in.getLong(), in.getLong());
    }
}
