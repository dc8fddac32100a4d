package io.carillon.shard.lifecycle;

import io.carillon.mqtt.packet.ConnectProperties;
import io.carillon.mqtt.packet.Subscription;
import io.carillon.record.Principal;
import io.carillon.record.SessionRow;
import io.carillon.record.ShardRecord;
import io.carillon.record.ShardRecord.SessionRemoved;
import io.carillon.record.ShardRecord.SessionSaved;
import io.carillon.session.DurableSession;
import io.carillon.shard.api.AttachRequest;
import io.carillon.shard.api.SinkSession;
import io.carillon.shard.evict.EvictedSessions;
import io.carillon.shard.handover.HoldingQueues;
import io.carillon.shard.state.Client;
import io.carillon.shard.state.ClientEffects;
import io.carillon.shard.state.DurableSubscriber;
import io.carillon.shard.state.ShardContext;
import io.carillon.shard.state.SinkQueue;
import io.carillon.shard.state.SinkStates;
import io.carillon.shard.will.ReplacedWills;
import io.carillon.shard.will.StoredWills;
import io.carillon.shard.will.WillWindow;
import io.carillon.shard.will.Wills;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The life of the sessions of a shard: saved, disconnected, their wills published, ended. */
public final class Sessions implements EvictedSessions.Host {

    /** A session whose import has not ended by then is given up. */
    private static final long IMPORT_MILLIS_MAX = 3_600_000;

    private final ShardContext shard;
    private final Wills wills;
    private final ReplacedWills replacedWills;
    private final HoldingQueues holding;
    private final SessionCleanup cleanup;
    private final EvictedSessions evicted;
    private final DeferredSessions deferred = new DeferredSessions(this::adopt);
    private final SessionExpiry expiry;
    private final OfflineMembers offlineMembers;
    private final Set<Client> sinks = new LinkedHashSet<>();

    private int count;
    private long nextSession;

    public Sessions(ShardContext shard) {
        this.shard = shard;
        this.wills = new Wills(shard);
        this.replacedWills = new ReplacedWills(shard, wills);
        this.holding = new HoldingQueues(shard, () -> nextSession++);
        this.offlineMembers = new OfflineMembers(shard, holding);
        this.cleanup = new SessionCleanup(shard, holding);
        this.evicted = new EvictedSessions(shard, this);
        this.expiry = new SessionExpiry(shard, this, evicted);
    }

    /** Durable sessions, their clients connected or not. */
    public long count() {
        return evicted.store().totals().sessions() + count + deferred.size();
    }

    public HoldingQueues holding() {
        return holding;
    }

    public EvictedSessions evicted() {
        return evicted;
    }

    public DeferredSessions deferred() {
        return deferred;
    }

    /** The client, loaded first if its session is deferred or evicted; null if it is unknown. */
    public @Nullable Client find(String clientId) {
        deferred.load(clientId);
        Client client = shard.clients().get(clientId);
        if (client == null) {
            return evicted.load(clientId);
        }
        if (shard.journal().takesMore()) {
            evicted.loadedFanOut().catchUp(List.of(client));
        }
        return client;
    }

    @Override
    public Client adopt(DurableSession session) {
        SessionRow row = session.row();
        Client client = shard.clients().computeIfAbsent(row.clientId(), Client::new);
        client.principal = row.principal();
        client.attachment = row.attachment();
        restore(client, session);
        return client;
    }

    @Override
    public void release(Client client) {
        unload(client);
        client.requireSubscriber().evict();
        shard.queues().forget(client.requireSubscriber().session().row().session());
        shard.clients().remove(client.id);
        expiry.cancel(client.id);
        client.session = null;
        count -= devices(client);
        offlineMembers.remove(client);
    }

    @Override
    public boolean isClockSteady() {
        return expiry.isClockSteady();
    }

    /** The clients whose sessions are queues of sinks. */
    public List<Client> sinks() {
        return List.copyOf(sinks);
    }

    /** Stores a sink's session, and opens it if there is none. */
    public Client save(SinkSession sink) {
        Principal owner = SinkStates.write(shard, sink);
        Client client = shard.clients().computeIfAbsent(sink.clientId(), Client::new);
        SinkQueue queue = client.sink();
        if (queue != null) {
            queue.session = sink;
            if (!sink.inStore() || !owner.equals(client.principal)) {
                give(client, owner);
            }
            return client;
        }
        shard.journal().flush(); // the new session reads its row
        return openInternal(client.id, owner);
    }

    /** Opens a session of the broker's own, which never expires and never has a connection. */
    public Client openInternal(String clientId, Principal owner) {
        return open(clientId, owner, ConnectProperties.NEVER_EXPIRES);
    }

    /** Opens a persistent session for a client that has not connected yet. */
    public Client provision(String clientId, Principal owner, long expirySeconds) {
        Client client = open(clientId, owner, expirySeconds);
        DurableSession session = client.requireSubscriber().session();
        applyLimits(client, session);
        expiry.schedule(session.row());
        return client;
    }

    private Client open(String clientId, Principal owner, long expirySeconds) {
        Client client = shard.clients().computeIfAbsent(clientId, Client::new);
        own(client, owner);
        SessionRow row =
                new SessionRow(
                        nextSession++,
                        client.id,
                        client.principal,
                        true,
                        expirySeconds,
                        0,
                        0,
                        false,
                        shard.now(),
                        null,
                        0);
        DurableSession session =
                DurableSession.opened(row, shard.queues(), shard.settings().queue(client.id));
        host(client, session);
        session.save(row, true, effects(client));
        shard.sessionQuota().count(client);
        return client;
    }

    /**
     * Opens a session that is being imported, in place of one that is over. Until {@link #imported}
     * its row says that it is over, too: so no client resumes a part of it, and a restart clears it
     * away.
     *
     * @param sentSeq the place behind its messages in flight
     */
    public Client importing(String clientId, Principal owner, long sentSeq) {
        Client former = shard.clients().get(clientId);
        if (former != null) {
            end(former);
        }
        SessionRow row =
                new SessionRow(
                        nextSession++,
                        clientId,
                        owner,
                        true,
                        0,
                        0,
                        0,
                        false,
                        shard.now(),
                        null,
                        sentSeq);
        shard.journal().append(new SessionSaved(row, true));
        Client client = shard.clients().computeIfAbsent(clientId, Client::new);
        own(client, owner);
        restore(client, row);
        expiry.schedule(clientId, shard.now() + IMPORT_MILLIS_MAX);
        return client;
    }

    /** An imported session is whole: it waits so long for its client. */
    public void imported(Client client, DurableSession session, long expirySeconds) {
        session.save(session.row().withExpirySeconds(expirySeconds), false, effects(client));
        shard.sessionQuota().count(client);
        expiry.schedule(session.row());
        evicted.evictor().offline(client);
    }

    /** New sessions are numbered from there on. */
    void numberFrom(long first) {
        nextSession = first;
    }

    /** Gives a client its stored session. */
    void restore(Client client, SessionRow row) {
        restore(client, restored(row));
    }

    void restore(Client client, DurableSession session) {
        host(client, session);
        evicted.subscribe(client.requireSubscriber());
        shard.sessionQuota().count(client);
        if (!session.row().live()) {
            expiry.schedule(session.row());
            evicted.evictor().offline(client);
        }
    }

    /** A stored session or will that nobody can come back to: its will goes out, the rest goes. */
    void finish(SessionRow row) {
        if (row.durable()) {
            DurableSession session = restored(row);
            SessionRow due = takeWill(session);
            if (due != null) {
                wills.publish(due);
            }
            evicted.evictor().ended(row.session());
            cleanup.clear(session);
        } else if (row.replaced() && shard.settings().isClustered()) {
            replacedWills.await(row);
        } else {
            wills.publish(row);
        }
    }

    /** What is left of a will that went out. */
    void remember(SessionRow row) {
        wills.restore(row);
    }

    /**
     * Removes a session from the trie and the metrics, not from the store; returns its subscription
     * count.
     */
    public int unload(Client client) {
        DurableSession session = client.session;
        if (session == null) {
            return 0;
        }
        for (Subscription subscription : session.subscriptions().values()) {
            shard.trie().unsubscribe(client.requireSubscriber(), subscription.filter());
        }
        client.closeReaders();
        client.requireSubscriber().leave();
        shard.metrics().sessions.addAndGet(-devices(client));
        shard.sessionQuota().forget(client);
        return session.subscriptions().size();
    }

    /**
     * Stores what CONNECT asked of a durable session, will included [MQTT-3.1.2-7], and opens it if
     * there is none.
     *
     * @param opened true if the client is told that there was none
     */
    void save(Client client, AttachRequest request, boolean opened) {
        DurableSession session = client.session;
        SessionRow before = session == null ? null : session.row();
        SessionRow row =
                new SessionRow(
                                before == null ? nextSession++ : before.session(),
                                client.id,
                                client.principal,
                                true,
                                request.sessionExpirySeconds(),
                                client.attachment,
                                request.caller(),
                                opened,
                                0,
                                request.will(),
                                before == null ? 0 : before.sentSeq())
                        .withSentMax(before == null ? 0 : before.sentMax());
        if (session == null) {
            session = DurableSession.opened(row, shard.queues(), shard.settings().queue(client.id));
            host(client, session);
        }
        applyLimits(client, session);
        session.save(row, before == null, effects(client));
        session.replace(StoredWills.connected(row));
        client.requireSubscriber().access().loginChanged();
        evicted.evictor().exclude(client);
        shard.sessionQuota().count(client);
        expiry.cancel(client.id);
    }

    /** The client is that user now: what its session takes counts for it. */
    void own(Client client, Principal principal) {
        if (!principal.equals(client.principal)) {
            shard.sessionQuota().forget(client);
            client.principal = principal;
        }
    }

    /** The durable session of a client that is away belongs to another user. */
    void give(Client client, Principal principal) {
        DurableSession session = client.session;
        if (session != null) {
            own(client, principal);
            applyLimits(client, session);
            SessionRow row = StoredWills.read(shard, session.row()).ownedBy(principal);
            session.save(row, false, effects(client));
            leaveWillToStore(client);
            client.requireSubscriber().access().loginChanged();
            shard.sessionQuota().count(client);
        }
    }

    /** Stores the new groups of a connected client. */
    void renew(Client client, Principal principal, boolean dropWill) {
        own(client, principal);
        SessionRow before = client.row();
        if (before == null) {
            return;
        }
        SessionRow row =
                (dropWill ? before.withoutWill() : StoredWills.read(shard, before))
                        .ownedBy(principal);
        DurableSession session = client.session;
        if (session == null) {
            shard.journal().append(new SessionSaved(row, false));
            client.willRow = StoredWills.connected(row);
        } else {
            applyLimits(client, session);
            session.save(row, false, effects(client));
            session.replace(StoredWills.connected(row));
            client.requireSubscriber().access().loginChanged();
            shard.sessionQuota().count(client);
        }
    }

    /** Stores the will of a client whose session ends with its connection. */
    void saveWill(Client client, AttachRequest request) {
        SessionRow before = client.willRow; // of the same connection, which asks again
        SessionRow row =
                new SessionRow(
                        before == null ? nextSession++ : before.session(),
                        client.id,
                        client.principal,
                        false,
                        0,
                        client.attachment,
                        request.caller(),
                        true,
                        0,
                        request.will(),
                        0);
        client.willRow = row;
        shard.journal().append(new SessionSaved(row, before == null));
        client.willRow = StoredWills.connected(row);
    }

    /**
     * The client's connection is gone: the session waits for its expiry [MQTT-3.1.2-23]
     * [MQTT-4.1.0-1] [MQTT3-4.1.0-1] [MQTT3-4.1.0-2], or ends [MQTT-4.1.0-2].
     */
    void disconnected(Client client, boolean dropWill, long sessionExpirySeconds) {
        disconnected(client, dropWill, sessionExpirySeconds, false);
    }

    /**
     * @param lazily whether a change that makes no will due may wait for the shard's next record
     */
    void disconnected(Client client, boolean dropWill, long sessionExpirySeconds, boolean lazily) {
        SessionRow row = client.row();
        if (row == null) {
            shard.clients().remove(client.id);
            return;
        }
        if (dropWill) {
            row = row.withoutWill();
        }
        if (sessionExpirySeconds >= 0 && row.durable()) {
            row = row.withExpirySeconds(sessionExpirySeconds);
        }
        DurableSession session = client.session;
        if (session == null) {
            client.willRow = row.detached(shard.now(), 0);
        } else {
            SessionSaved saved = session.detach(StoredWills.read(shard, row), shard.now());
            if (lazily && !row.hasWill()) {
                shard.journal().piggyback(client, saved);
            } else {
                shard.journal().append(saved);
            }
            offlineMembers.add(client);
        }
        expiry.tend(client);
        leaveWillToStore(client);
        shard.sessionQuota().count(client);
    }

    /** The client is away, perhaps for long. */
    static void leaveWillToStore(Client client) {
        DurableSession session = client.session;
        if (session != null) {
            session.replace(session.row().leavingWill());
        }
    }

    /** Called about once a second: publishes due wills and ends sessions whose time is up. */
    public void tick() {
        wills.tick();
        if (shard.clock().timersPaused()) {
            evicted.tick();
            return;
        }
        expiry.tick();
        evicted.tick();
        offlineMembers.tick();
    }

    public WillWindow willWindow() {
        return wills.window();
    }

    static long willBytes(Client client) {
        SessionRow row = client.row();
        return row == null ? 0 : row.willBytes();
    }

    /** True if the client's session has come to its end, though nobody has ended it yet. */
    public boolean isOver(Client client) {
        SessionRow row = client.row();
        return row != null && !client.isConnected() && row.isOver(expiry::hasPassed);
    }

    boolean isWillDue(SessionRow offline) {
        return expiry.isWillDue(offline);
    }

    /** Ends a client's session, if it has one: its will goes out, the rest is deleted. */
    public void end(Client client) {
        publishWill(client);
        expiry.cancel(client.id);
        shard.clients().remove(client.id);
        client.closeReaders();
        SinkQueue sink = sinks.remove(client) ? client.sink() : null;
        DurableSession session = client.session;
        if (session != null) { // out of the trie, before anything may be refused
            client.session = null;
            for (Subscription subscription : session.subscriptions().values()) {
                shard.trie().unsubscribe(client.requireSubscriber(), subscription.filter());
            }
            session.end();
            evicted.evictor().exclude(client);
            evicted.evictor().ended(session.row().session());
            count -= devices(client);
            offlineMembers.remove(client);
            shard.metrics().sessions.addAndGet(-devices(client));
            shard.sessionQuota().count(client);
        }
        SessionRow willRow = client.willRow;
        client.willRow = null;
        if (willRow != null && shard.journal().isOpen()) {
            // Its will was dropped.
            shard.journal().append(new SessionRemoved(willRow.session(), List.of()));
        }
        if (session != null) {
            cleanup.clear(session);
            SinkStates.delete(shard, sink);
        }
    }

    /**
     * Another connection replaces the client's: its will is due, unless it turns out that the
     * client had said goodbye.
     *
     * @param delaysWill see {@code ClientChannel.delaysWill}
     */
    void replaced(Client client, boolean delaysWill) {
        if (shard.settings().isClustered() || delaysWill) {
            SessionRow due = takeWill(client, 0);
            if (due != null) {
                replacedWills.await(due);
            }
        } else {
            publishWill(client);
        }
    }

    /** A connection that is not the client's any more has ended. */
    void replacedEnded(long attachment, boolean dropWill) {
        replacedWills.ended(attachment, dropWill);
    }

    /** True if the connection's will goes out: it has ended, and does not come back. */
    boolean isSpent(long caller) {
        return wills.isSpent(caller);
    }

    /** Runs the task once the due wills of the client have an outcome. */
    void afterWills(String clientId, Runnable task) {
        wills.whenSettled(clientId, task);
    }

    /** Publishes the will of a client, if it has one. */
    void publishWill(Client client) {
        SessionRow due = takeWill(client, shard.now());
        if (due != null) {
            wills.publish(due);
        }
    }

    /**
     * The will of a client gets a row of its own: what the session does next is free. In a cluster
     * that row says that the connection has ended: whoever leads next does not take it back.
     *
     * @param nowMillis when a live connection without a session ended, or 0 if it was replaced
     */
    private @Nullable SessionRow takeWill(Client client, long nowMillis) {
        DurableSession session = client.session;
        if (session != null) {
            SessionRow due = takeWill(session);
            shard.sessionQuota().count(client);
            return due;
        }
        SessionRow known = client.willRow;
        if (known == null || !known.hasWill()) {
            return null;
        }
        SessionRow row = StoredWills.read(shard, known);
        client.willRow = null;
        if (shard.settings().isClustered()) {
            row = row.live() ? row.detached(nowMillis, 0) : row;
            shard.journal().append(new SessionSaved(row, false));
        }
        return row;
    }

    private @Nullable SessionRow takeWill(DurableSession session) {
        if (!session.row().hasWill()) {
            return null;
        }
        SessionRow row = StoredWills.read(shard, session.row());
        SessionRow due = row.willOnly(nextSession++);
        SessionRow rest = row.withoutWill();
        // One record, or the next leader could find the will in both rows and choose two members.
        shard.journal()
                .append(
                        new ShardRecord.Combined(
                                List.of(
                                        new SessionSaved(due, true),
                                        new SessionSaved(rest, false))));
        session.replace(rest);
        return due;
    }

    private void applyLimits(Client client, DurableSession session) {
        session.outbox().setLimits(shard.settings().queue(client.id).of(client.principal));
    }

    DurableSession restored(SessionRow row) {
        return DurableSession.restored(
                row, shard.queues(), shard.settings().queue(row.clientId()).of(row.principal()));
    }

    private void host(Client client, DurableSession session) {
        // First, because it reads the store and may fail.
        client.subscriber = new DurableSubscriber(shard, client, session);
        client.session = session;
        count += devices(client);
        offlineMembers.add(client);
        shard.metrics().sessions.addAndGet(devices(client));
        if (client.sink() != null) {
            sinks.add(client);
            shard.settings().ownQueues().warnIfUndefined(client.id);
        }
    }

    private ClientEffects effects(Client client) {
        return new ClientEffects(shard, client);
    }

    /** What a session adds to the session counts. */
    static int devices(Client client) {
        return client.requireSubscriber().kind().isInternal() ? 0 : 1;
    }
}
