package io.carillon.admin.backup;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.carillon.cluster.replication.KeyRange;
import io.carillon.cluster.replication.raft.store.StateRows;
import io.carillon.shard.store.Keys;
import io.carillon.shard.store.Spaces;
import io.carillon.storage.Store;
import java.nio.ByteBuffer;

/**
 * A shard's snapshot as bytes: the parts of {@link StateRows}, each behind its length. One thread.
 */
final class SnapshotStream implements AutoCloseable {
    /** Rows can be far larger than a message between nodes, so a part may span chunks. */
    private static final int CHUNK_BYTES_MAX = 512 << 10;

    private final StateRows rows;
    private ByteString unread = ByteString.EMPTY;
    private ByteString chunk = ByteString.EMPTY;
    private long chunkOffset;

    /** Takes the snapshot. On the shard's loop, so that no write comes between two spaces. */
    SnapshotStream(Store store, int shard) {
        rows =
                new StateRows(
                        store,
                        Spaces.all().stream()
                                .map(
                                        space ->
                                                new KeyRange(
                                                        space,
                                                        Keys.shard(shard),
                                                        Keys.shard(shard + 1)))
                                .toList());
    }

    /** The next chunk, or the last one again; empty at the end. */
    ByteString read(long offset) {
        if (offset == chunkOffset + chunk.size()) {
            if (unread.isEmpty() && !rows.isDone()) {
                byte[] part = rows.next(CHUNK_BYTES_MAX / 2);
                unread =
                        ByteString.copyFrom(ByteBuffer.allocate(4).putInt(part.length).flip())
                                .concat(UnsafeByteOperations.unsafeWrap(part));
                if (rows.isDone()) {
                    rows.close();
                }
            }
            chunkOffset = offset;
            chunk = unread.substring(0, Math.min(unread.size(), CHUNK_BYTES_MAX));
            unread = unread.substring(chunk.size());
        } else if (offset != chunkOffset) {
            throw new IllegalArgumentException("offset " + offset + " is not sequential");
        }
        return chunk;
    }

    @Override
    public void close() {
        rows.close();
    }
}
