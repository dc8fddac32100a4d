package io.carillon.shard.lifecycle;

import io.carillon.mqtt.packet.Will;
import io.carillon.record.SessionRow;
import io.carillon.session.DurableSession;
import io.carillon.shard.state.Client;
import io.carillon.shard.state.ShardContext;
import io.carillon.shard.will.StoredWills;
import io.carillon.storage.StorageException;
import java.util.LinkedHashMap;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The delayed wills that recent CONNECTs have cancelled. A connection that ends before its CONNACK
 * has no will, so the former one must return, or the device would vanish unnoticed.
 */
final class CancelledWills {
    /** Outlasts a slow commit and the report from the node of the connection. */
    private static final int KEPT_TICKS = 30;

    private static final int OVERHEAD_BYTES = 256;

    private record Cancelled(long session, @Nullable String userName, Will will, long tick) {
        long bytes() {
            return (long) OVERHEAD_BYTES + will.message().bytes();
        }
    }

    private final ShardContext shard;
    private final LinkedHashMap<String, Cancelled> byClient = new LinkedHashMap<>();
    private long bytes;
    private long ticks;

    CancelledWills(ShardContext shard) {
        this.shard = shard;
    }

    /** Called before a CONNECT replaces the client's row. */
    void remember(Client client) {
        SessionRow row = client.row();
        if (row == null || !row.hasWill() || bytes > shard.settings().memoryBytesMax()) {
            return;
        }
        Will will;
        try {
            will = StoredWills.read(shard, row).will();
        } catch (StorageException _) {
            return; // the client must not be locked out by a will that it cancels
        }
        if (will != null) {
            put(client.id, new Cancelled(row.session(), row.principal().userName(), will, ticks));
        }
    }

    /** Puts the former will in place of the connection's; false if there is none. */
    boolean restore(Client client) {
        Cancelled former = byClient.get(client.id);
        DurableSession session = client.session;
        if (former == null
                || session == null
                || former.session() != session.row().session()
                || !Objects.equals(former.userName(), client.principal.userName())) {
            return false;
        }
        session.replace(session.row().withWill(former.will()));
        return true;
    }

    void forget(String clientId) {
        Cancelled former = byClient.remove(clientId);
        bytes -= former == null ? 0 : former.bytes();
    }

    private void put(String clientId, Cancelled will) {
        forget(clientId);
        byClient.put(clientId, will);
        bytes += will.bytes();
    }

    void tick() {
        ticks++;
        while (!byClient.isEmpty()
                && byClient.firstEntry().getValue().tick() + KEPT_TICKS < ticks) {
            forget(byClient.firstEntry().getKey());
        }
    }
}
