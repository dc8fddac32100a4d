package io.carillon.shard.will;

import io.carillon.mqtt.packet.Will;
import io.carillon.record.Rows;
import io.carillon.record.SessionRow;
import io.carillon.shard.state.ShardContext;
import io.carillon.shard.store.Keys;
import io.carillon.shard.store.Spaces;
import io.carillon.storage.StorageException;

/**
 * Reads the wills that are kept only in the store: those of offline clients, and large ones. A
 * leader keeps in memory only when each is due. Used on the shard's loop.
 */
public final class StoredWills {
    /** A larger will is kept only in the store even while its client is connected. */
    public static final int HELD_BYTES_MAX = 1_024;

    private StoredWills() {}

    /**
     * Returns the row with its will, for publishing or rewriting it.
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

    /**
     * Returns the part of a newly written row that stays in memory while its client is connected.
     */
    public static SessionRow connected(SessionRow row) {
        return row.willBytes() > HELD_BYTES_MAX ? row.leavingWill() : row;
    }
}
