package io.carillon.shard.will;

import io.carillon.mqtt.packet.Will;
import io.carillon.record.Rows;
import io.carillon.record.SessionRow;
import io.carillon.shard.state.ShardContext;
import io.carillon.shard.store.Keys;
import io.carillon.shard.store.Spaces;
import io.carillon.storage.StorageException;

/**
 * Wills that only the store has: those of clients that are away, and large ones. A leader keeps in
 * memory when each is due, and reads it then. On the shard's loop.
 */
public final class StoredWills {
    /** A larger one is left to the store while its client is connected, too. */
    public static final int HELD_BYTES_MAX = 1_024;

    private StoredWills() {}

    /**
     * The row with its will, as it is to be published or written again.
     *
     * @throws StorageException if the store can't be read
     */
    public static SessionRow read(ShardContext shard, SessionRow row) {
        if (row.storedWill() == null) {
            return row;
        }
        shard.journal().flush();
        byte[] value = shard.store().get(Spaces.SESSIONS, Keys.of(row.session()));
        Will will = value == null ? null : Rows.decodeSession(row.session(), value).will();
        if (will == null) {
            throw new StorageException(
                    "the will of client "
                            + row.clientId()
                            + " is not in the store any more: keep the data directory and report"
                            + " this",
                    null);
        }
        return row.withWill(will);
    }

    /** What stays in memory of a row that was just written, while its client is connected. */
    public static SessionRow connected(SessionRow row) {
        return row.willBytes() > HELD_BYTES_MAX ? row.leavingWill() : row;
    }
}
