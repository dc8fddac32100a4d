package io.carillon.shard.store;

import io.carillon.record.RefusalRow;
import io.carillon.record.Rows;
import io.carillon.record.SessionRow;
import io.carillon.session.DurableSession;
import io.carillon.storage.Cursor;
import io.carillon.storage.Space;
import io.carillon.storage.StoreView;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;

/** Reads what is stored of a shard when this node begins to lead it. Queues are not read. */
public final class StateReader {
    private final int shard;
    private final StoreView store;

    public StateReader(int shard, StoreView store) {
        this.shard = shard;
        this.store = store;
    }

    /** The number of the next session. */
    public long nextSession() {
        byte[] value = store.get(Spaces.COUNTERS, Keys.shard(shard));
        return value == null ? Keys.number(shard, 1) : Rows.decodeNumber(value);
    }

    /** The rows of all sessions; their wills stay in the store. */
    public List<SessionRow> sessions() {
        List<SessionRow> rows = new ArrayList<>();
        scan(
                Spaces.SESSIONS,
                (key, value) ->
                        rows.add(Rows.decodeSession(Keys.numberOf(key), value).leavingWill()));
        return rows;
    }

    /** Gives sessions, by their numbers, their subscriptions and what they are receiving. */
    public void restore(Map<Long, DurableSession> sessions) {
        scan(
                Spaces.SUBSCRIPTIONS,
                (key, value) -> {
                    DurableSession session = sessions.get(Keys.numberOf(key));
                    if (session != null) {
                        session.restore(Rows.decodeSubscription(Keys.filterOf(key), value));
                    }
                });
        scan(
                Spaces.INBOUND,
                (key, value) -> {
                    DurableSession session = sessions.get(Keys.numberOf(key));
                    int packetId = Keys.packetIdOf(key);
                    int refusedId = Keys.refusedPacketIdOf(key);
                    if (session != null && refusedId != 0) {
                        session.restore(refusedId, RefusalRow.decode(value));
                    } else if (session != null && packetId == 0) {
                        session.restore(Rows.decodeNumber(value));
                    } else if (session != null) {
                        session.restore(packetId, Rows.decodeInbound(value));
                    }
                });
    }

    private void scan(Space space, BiConsumer<byte[], byte[]> each) {
        byte[] from = Keys.shard(shard);
        try (Cursor cursor = store.cursor(space, from, Keys.shard(shard + 1))) {
            for (boolean more = cursor.seek(from); more; more = cursor.next()) {
                each.accept(cursor.key(), cursor.value());
            }
        }
    }
}
