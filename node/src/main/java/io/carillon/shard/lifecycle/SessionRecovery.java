package io.carillon.shard.lifecycle;

import io.carillon.mqtt.packet.Subscription;
import io.carillon.record.SessionRow;
import io.carillon.session.DurableSession;
import io.carillon.shard.state.Client;
import io.carillon.shard.state.ShardContext;
import io.carillon.shard.store.StateReader;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;

/**
 * Restores the stored clients of a shard when a leadership begins: sessions go on, what is over
 * comes to its end, and connections may announce themselves before they are taken for broken.
 */
public final class SessionRecovery {
    /** What can't begin, since another node may be about to lead, is tried again after this. */
    private static final long PAUSE_MILLIS = 1_000;

    private final ShardContext shard;
    private final Sessions sessions;

    /** Sessions and wills that have nothing to wait for. */
    private final Deque<SessionRow> over = new ArrayDeque<>();

    private long newestAttachment;

    /** How often announcements were begun to be waited for. */
    private int awaiting;

    public SessionRecovery(ShardContext shard, Sessions sessions) {
        this.shard = shard;
        this.sessions = sessions;
    }

    /** Takes back what is stored. Sessions that are over stay outside: none can be resumed. */
    public void restore(StateReader state) {
        sessions.numberFrom(state.nextSession());
        Map<Long, DurableSession> restored = new HashMap<>();
        for (SessionRow row : state.sessions()) {
            newestAttachment = Math.max(newestAttachment, row.attachment());
            if (row.durable() && !row.isOver(shard.clock()::hasPassed)) {
                restored.put(row.session(), sessions.host(client(row), row));
            } else if (!row.durable() && row.live() && shard.settings().isClustered()) {
                restoreWill(row);
            } else if (!row.durable() && !row.hasWill()) {
                sessions.remember(row);
            } else {
                over.add(row);
            }
        }
        state.restore(restored);
        for (Client client : shard.clients().values()) {
            DurableSession session = client.session;
            if (session != null) {
                for (Subscription subscription : session.subscriptions().values()) {
                    shard.trie().subscribe(client.requireSubscriber(), subscription);
                }
                shard.sessionQuota().count(client);
            }
        }
    }

    private Client client(SessionRow row) {
        Client client = shard.clients().computeIfAbsent(row.clientId(), Client::new);
        SessionRow will = client.willRow;
        if (will != null) {
            client.willRow = null;
            over.add(will);
        }
        client.principal = row.principal();
        client.attachment = row.attachment();
        return client;
    }

    /** The will of a connection that may be there still; one that is replaced is due. */
    private void restoreWill(SessionRow row) {
        Client known = shard.clients().get(row.clientId());
        SessionRow newer = known == null ? null : known.row();
        if (newer != null && (newer.durable() || newer.attachment() > row.attachment())) {
            over.add(row);
        } else {
            client(row).willRow = row;
        }
    }

    /** The highest number of an attachment that is stored. */
    public long newestAttachment() {
        return newestAttachment;
    }

    /**
     * What is over comes to its end, older wills first; deadlines count again. Whoever was
     * connected to a node that stopped is not, from now on; in a cluster, unless the connection
     * announces itself in time. Of very many wills some are read when the others are out.
     */
    public void begin() {
        long willBytes = 0;
        while (!over.isEmpty()) {
            if (!shard.journal().isOpen()) {
                shard.schedule(PAUSE_MILLIS, this::begin);
                return;
            }
            if (willBytes > shard.settings().memoryBytesMax()) {
                shard.onceStored(this::begin);
                return;
            }
            SessionRow row = over.remove();
            willBytes += row.willBytes();
            sessions.finish(row);
        }
        sessions.awaitDeadlines();
        awaitAnnouncements();
    }

    /** From now on connections announce themselves, or are taken for broken later. */
    public void awaitAnnouncements() {
        int begun = ++awaiting;
        if (shard.settings().isClustered()) {
            shard.schedule(shard.settings().reattachMillis(), () -> endUnannounced(begun));
        } else {
            endUnannounced(begun);
        }
    }

    private void endUnannounced(int begun) {
        endUnannounced(begun, List.copyOf(shard.clients().values()).iterator());
    }

    /** Rows that are live, of connections that are not there. */
    private void endUnannounced(int begun, Iterator<Client> clients) {
        if (begun != awaiting || !shard.journal().isOpen()) {
            return; // on resuming they get their time again
        }
        long willBytes = 0;
        while (clients.hasNext()) {
            if (willBytes > shard.settings().memoryBytesMax()) {
                shard.onceStored(() -> endUnannounced(begun, clients));
                return;
            }
            Client client = clients.next();
            SessionRow row = client.row();
            if (row != null && row.live() && !client.isConnected()) {
                willBytes += row.willBytes();
                sessions.disconnected(client, false, -1);
            }
        }
    }
}
