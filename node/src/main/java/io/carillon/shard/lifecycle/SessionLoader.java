package io.carillon.shard.lifecycle;

import io.carillon.record.SessionRow;
import io.carillon.session.DurableSession;
import io.carillon.shard.state.Client;
import io.carillon.shard.state.ShardContext;
import io.carillon.shard.store.StateReader;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Turns the stored rows of one client ID into its session and its wills. Opens no queue. */
record SessionLoader(ShardContext shard, Sessions sessions, StateReader state) {
    /**
     * Reads the sessions of these rows that can be resumed, with one cursor for all of them.
     *
     * @param rows in the order of their numbers
     */
    Map<Long, DurableSession> read(List<SessionRow> rows) {
        Map<Long, DurableSession> resumable = new LinkedHashMap<>();
        for (SessionRow row : rows) {
            if (row.durable() && !sessions.isOver(row)) {
                resumable.put(row.session(), sessions.restored(row));
            }
        }
        state.complete(List.copyOf(resumable.values()));
        return resumable;
    }

    /**
     * @param rows in the order of their numbers
     * @param readAhead sessions that need not be read again
     * @return the number of rows and subscriptions
     */
    int load(List<SessionRow> rows, Map<Long, DurableSession> readAhead) {
        Map<Long, DurableSession> resumable =
                read(rows.stream().filter(row -> !readAhead.containsKey(row.session())).toList());
        for (SessionRow row : rows) {
            DurableSession session = readAhead.get(row.session());
            if (session != null) {
                resumable.put(row.session(), session);
            }
        }
        int work = rows.size();
        for (DurableSession session : resumable.values()) {
            work += session.subscriptions().size();
        }
        rows.forEach(row -> restore(row, resumable.get(row.session())));
        return work;
    }

    private void restore(SessionRow row, @Nullable DurableSession session) {
        if (session != null) {
            sessions.restore(client(row), session);
        } else if (!row.durable() && row.live() && shard.settings().isClustered()) {
            restoreWill(row);
        } else if (row.durable()) {
            sessions.loadOverdue(row);
        } else {
            sessions.connections().load(row);
        }
    }

    private Client client(SessionRow row) {
        Client client = shard.clients().computeIfAbsent(row.clientId(), Client::new);
        SessionRow will = client.willRow;
        if (will != null) {
            client.willRow = null;
            sessions.connections().load(will);
        }
        client.principal = row.principal();
        client.attachment = row.attachment();
        return client;
    }

    /**
     * Restores the will of a connection that may still be open. If a newer connection has replaced
     * it, the will is due.
     */
    private void restoreWill(SessionRow row) {
        Client known = shard.clients().get(row.clientId());
        SessionRow newer = known == null ? null : known.row();
        if (newer != null && (newer.durable() || newer.attachment() > row.attachment())) {
            sessions.connections().load(row);
        } else {
            client(row).willRow = row;
        }
    }
}
