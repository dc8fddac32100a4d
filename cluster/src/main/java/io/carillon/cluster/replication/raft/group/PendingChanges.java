package io.carillon.cluster.replication.raft.group;

import io.carillon.storage.Batch;
import io.carillon.storage.overlay.ChangeBytes;
import io.carillon.storage.overlay.Changes;
import java.util.ArrayList;
import java.util.List;

/**
 * The changes of an entry that this node appended and that is not committed: applied once, read
 * through the overlay until then, and written then. On the shard's loop.
 */
public final class PendingChanges {
    private final List<Changes> layers = new ArrayList<>(1);
    private int records;
    private long cost;

    /** Counts a record, and what it stands for among the bytes that wait. */
    public void countRecord(long bytes) {
        records++;
        cost += bytes;
    }

    /** The changes of more of the records, all together or in several layers. */
    public void add(Changes changes) {
        layers.add(changes);
    }

    public int layers() {
        return layers.size();
    }

    public int records() {
        return records;
    }

    public long cost() {
        return cost;
    }

    /** All of it, as an entry holds it. */
    public byte[] encode() {
        return ChangeBytes.encode(layers);
    }

    public void writeTo(Batch batch) {
        layers.forEach(changes -> changes.writeTo(batch));
    }
}
