package io.carillon.shard.lifecycle;

import io.carillon.mqtt.packet.QoS;
import io.carillon.mqtt.packet.ReasonCode;
import io.carillon.mqtt.packet.Will;
import io.carillon.record.DisconnectReason;
import io.carillon.record.Principal;
import io.carillon.record.SessionRow;
import io.carillon.session.DurableSession;
import io.carillon.session.OutboxSender;
import io.carillon.session.SessionBytes;
import io.carillon.session.SessionCommand;
import io.carillon.shard.api.AttachRequest;
import io.carillon.shard.api.Attached;
import io.carillon.shard.api.ClientChannel;
import io.carillon.shard.api.QueueKind;
import io.carillon.shard.api.ReattachRequest;
import io.carillon.shard.outbox.Presence;
import io.carillon.shard.queue.SendScheduler;
import io.carillon.shard.state.Client;
import io.carillon.shard.state.DurableSubscriber;
import io.carillon.shard.state.ShardContext;
import io.carillon.shard.store.ShardStopped;
import io.carillon.storage.StorageException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides who is the one connection of each client id, and what becomes of its session: one place,
 * no lock. Fences by number: whatever comes from an older attachment is dropped.
 */
public final class Attachments {
    /** A bridge keeps its window in memory until its link has room. */
    private static final long BRIDGE_WINDOW_BYTES = 8 << 20;

    private static final String ABANDONED = "the client did not wait for CONNACK";
    static final String TAKEN_OVER = "another connection uses this client id";
    private static final Logger LOG = LoggerFactory.getLogger("io.carillon.shard");

    private static final String PRESUMED_LOST =
            "the cluster lost contact with this connection and considers it closed; reconnect";

    private final ShardContext shard;
    private final Sessions sessions;
    private final SendScheduler scheduler;
    private final TakeoverBarrier barrier;
    private final ConnectProbes probes;
    private final Presence presence;
    private final CancelledWills cancelledWills;
    private long lastAttachment;

    /** Numbers above this one were given by this leadership. */
    private long firstAttachment;

    public Attachments(
            ShardContext shard,
            Sessions sessions,
            SendScheduler scheduler,
            Presence presence,
            BiConsumer<AttachRequest, ProbeVerdict> probed) {
        this.probes = new ConnectProbes(shard, probed);
        this.presence = presence;
        this.cancelledWills = new CancelledWills(shard);
        this.shard = shard;
        this.sessions = sessions;
        this.scheduler = scheduler;
        this.barrier = new TakeoverBarrier(shard, lost -> sessions.replacedEnded(lost, false));
    }

    /**
     * Begins above all numbers that were ever given.
     *
     * @param newest the highest that is stored
     */
    public void lead(long newest) {
        lastAttachment = Math.max(shard.journal().firstAttachment(), newest);
        firstAttachment = lastAttachment;
    }

    /**
     * CONNECT, authenticated: takes over, resumes or begins the session of this client id
     * [MQTT-3.1.3-2] [MQTT-3.1.4-4] [MQTT3-3.1.3-2] [MQTT3-3.1.4-3].
     *
     * @param verdict null unless the connection has been probed
     */
    public void attach(AttachRequest request, @Nullable ProbeVerdict verdict) {
        long replaced = barrier.asks(request.clientId(), request.caller());
        if (replaced != 0) {
            sessions.replacedEnded(replaced, true); // it never got a CONNACK
            request.channel().close(ReasonCode.SESSION_TAKEN_OVER, TAKEN_OVER);
            return;
        }
        Client client = sessions.find(request.clientId());
        if (client != null && !client.kind().acceptsConnection()) {
            request.channel()
                    .refused(
                            ReasonCode.CLIENT_IDENTIFIER_NOT_VALID,
                            "the client ID belongs to "
                                    + client.requireSubscriber().describe()
                                    + "; choose another");
            return;
        }
        if (client != null && isAnothers(client, request.principal())) {
            request.channel()
                    .refused(
                            ReasonCode.NOT_AUTHORIZED,
                            "the client id is in use by another user; choose another client id");
            return;
        }
        SessionRow row = client == null ? null : client.row();
        SessionRow own = row != null && row.isOf(request.caller()) ? row : null;
        boolean ended = own != null ? !own.live() : sessions.isSpent(request.caller());
        if (ended) { // its will may be published: it does not come back
            request.channel().refused(ReasonCode.SERVER_UNAVAILABLE, PRESUMED_LOST);
            return;
        }
        if (own != null && own.attachment() <= firstAttachment && isAttached(client)) {
            // A cut link has delayed this request, and another leader has answered its repetition.
            request.channel()
                    .refused(ReasonCode.USE_ANOTHER_SERVER, "the connection has reattached");
            return;
        }
        boolean repeated = own != null || client != null && isTransientRetry(client, request);
        if (!repeated && !mayProceed(client, request, verdict)) {
            return;
        }
        boolean resumed =
                client != null
                        && client.session != null
                        && (own != null || !request.cleanStart() && !sessions.isOver(client));
        boolean durable = resumed || request.sessionExpirySeconds() > 0;
        boolean stored = durable || replacesStored(client) || request.will() != null;
        if (stored && !shard.journal().takesMore()) {
            request.channel().refused(ReasonCode.SERVER_UNAVAILABLE, shard.journal().refusal());
            return;
        }
        if (durable && (client == null || client.session == null) && isOneTooMany(request)) {
            return;
        }
        boolean present = resumed && !isUnheardOf(client, own != null);
        if (client != null && repeated) {
            announcedAnew(client);
        } else if (client != null) {
            takeOver(client, resumed);
            cancelledWills.remember(client);
        }
        begin(request, present, durable, stored);
    }

    /** An abandoned attempt takes nothing over. If false, the request is held or closed. */
    private boolean mayProceed(
            @Nullable Client client, AttachRequest request, @Nullable ProbeVerdict verdict) {
        boolean takesOver = client != null && mayBeConnected(client);
        if (!request.channel().isOpen()
                || verdict == ProbeVerdict.ABANDONED
                || verdict == ProbeVerdict.NO_TAKEOVER && takesOver) {
            request.channel().close(ReasonCode.SESSION_TAKEN_OVER, ABANDONED);
            return false;
        }
        boolean harmful =
                takesOver
                        || probes.holds(request.clientId())
                        || client != null && discardsState(client, request);
        return verdict != null || !harmful || !probes.hold(request);
    }

    private static boolean isAttached(@Nullable Client client) {
        return client != null && client.channel != null;
    }

    /** The devices of a dead node return without a probe. */
    private boolean mayBeConnected(Client client) {
        SessionRow row = client.row();
        return isLive(client)
                && (row == null
                        || row.caller() == 0
                        || shard.routeAnnouncer().isThere(row.caller()));
    }

    /** Whether the CONNECT deletes the session, shortens its life or cancels a delayed will. */
    private static boolean discardsState(Client client, AttachRequest request) {
        SessionRow row = client.row();
        return row != null
                && row.durable()
                && (request.cleanStart()
                        || request.sessionExpirySeconds() < row.expirySeconds()
                        || row.willDelaySeconds() > 0);
    }

    /** A connection without a row has missed the response; it must not wait for its own end. */
    private static boolean isTransientRetry(Client client, AttachRequest request) {
        ClientChannel former = client.channel;
        return client.row() == null && former != null && former.hasCaller(request.caller());
    }

    /** A number for a connection that has no client ID of its own. */
    public long nextAttachment() {
        return ++lastAttachment;
    }

    /** Refuses a session that would be new if there is no room for it. */
    private boolean isOneTooMany(AttachRequest request) {
        if (shard.settings().isExempt(request.clientId())) {
            return false;
        }
        Will will = request.will();
        long bytes =
                SessionBytes.of(
                        request.clientId(),
                        request.principal(),
                        will == null ? 0 : will.message().bytes());
        String user = request.principal().userName();
        String limit = shard.sessionQuota().exceededBy(bytes, user);
        if (limit == null) {
            return false;
        }
        shard.metrics().sessionsRefused.increment();
        request.channel()
                .refused(
                        ReasonCode.QUOTA_EXCEEDED,
                        "persistent sessions have reached their size limit (" + limit + ")");
        return true;
    }

    /**
     * True if no client can know of the session: the connection that opened it asks again, or was
     * never answered here. Whoever comes then is told that there was none, and subscribes.
     */
    private boolean isUnheardOf(@Nullable Client client, boolean asksAgain) {
        SessionRow row = client == null ? null : client.row();
        return client != null
                && row != null
                && row.opened()
                && (asksAgain || !client.answered && row.attachment() > firstAttachment);
    }

    /** On a node alone a will can be due without a word in the store: there is but one opinion. */
    private boolean replacesStored(@Nullable Client client) {
        return client != null
                && (client.session != null
                        || client.willRow != null && shard.settings().isClustered());
    }

    /**
     * A live connection is taken over, a durable session resumed, by the same user; by any if they
     * are nobody's.
     */
    private boolean isAnothers(Client client, Principal other) {
        SessionRow row = client.row();
        Principal owner = client.isConnected() || row == null ? client.principal : row.principal();
        return owner.userName() != null
                && !owner.userName().equals(other.userName())
                && !shard.settings().sessions().forAnyUser();
    }

    /** Ends what the new connection replaces [MQTT-3.1.4-3] [MQTT3-3.1.4-2]. */
    private void takeOver(Client client, boolean resumed) {
        if (isLive(client)) {
            shard.metrics().takeovers.increment();
        }
        end(client, resumed, ReasonCode.SESSION_TAKEN_OVER, TAKEN_OVER);
    }

    public void renew(Client client, SessionCommand.Renew renewal) {
        cancelledWills.forget(client.id);
        sessions.renew(client, renewal.principal(), renewal.dropWill());
    }

    /** An operator gives a client's session to a user; whoever is connected has to come again. */
    public void give(Client client, String userName, String cause) {
        kick(client, cause);
        sessions.give(client, Principal.user(userName));
    }

    /** An operator ends a client's connection, if it has one; its session stays. */
    public void kick(Client client, String cause) {
        if (isLive(client)) {
            end(client, true, ReasonCode.ADMINISTRATIVE_ACTION, cause);
            sessions.disconnected(client, false, -1);
        }
    }

    /** An operator ends a client's connection and its session. */
    public void end(Client client, String cause) {
        end(client, false, ReasonCode.ADMINISTRATIVE_ACTION, cause);
    }

    /** After a change of leaders the connection may not have announced itself yet. */
    private static boolean isLive(Client client) {
        SessionRow row = client.row();
        return client.channel != null || row != null && row.live();
    }

    private void end(Client client, boolean resumed, ReasonCode reason, String cause) {
        presence.disconnected(client.id, DisconnectReason.of(reason));
        ClientChannel old = client.channel;
        if (client.answered) {
            cancelledWills.forget(client.id);
        }

        if (old != null && !client.answered && Sessions.willBytes(client) > 0) {
            sessions.renew(client, client.principal, true); // no CONNACK, so no will
        }
        SessionRow row = client.row();
        if (isLive(client)) {
            // The old connection ends without DISCONNECT; a delayed will waits for a session that
            // ends.
            boolean willDue =
                    row != null && row.hasWill() && (!resumed || row.willDelaySeconds() == 0);
            disconnect(client);
            if (old != null) {
                if (client.answered) {
                    barrier.closing(client.id, client.attachment);
                }
                old.close(reason, cause);
            }
            if (willDue) {
                sessions.replaced(client, old != null && old.delaysWill());
            }
            if (old == null && row != null) {
                barrier.unannounced(client.id, row.attachment(), row.caller());
            }
        } else if (resumed && row != null && sessions.isWillDue(row)) {
            // Its tick is still to come, or a former leader stored only the connection's end.
            sessions.publishWill(client);
        }
        if (!resumed) {
            sessions.end(client); // [MQTT-3.1.2-4] [MQTT3-3.1.2-6]
        }
    }

    private void begin(AttachRequest request, boolean present, boolean durable, boolean stored) {
        Client client = shard.clients().computeIfAbsent(request.clientId(), Client::new);
        client.attachment = ++lastAttachment;
        connect(client, request.channel());
        sessions.own(client, request.principal());
        client.answered = false;
        if (durable) {
            sessions.save(client, request, !present); // [MQTT-3.1.2-5] [MQTT-3.1.2-6]
        } else if (request.will() != null) {
            sessions.saveWill(client, request);
        }
        Attached attached = new Attached(client.attachment, present, durable);
        Runnable answer = () -> answer(client, attached, request);
        if (stored) {
            shard.journal()
                    .whenDurable(
                            () -> fenced(client, attached.attachment(), answer),
                            () -> refuse(client, attached.attachment()));
        } else {
            fenced(client, attached.attachment(), answer);
        }
    }

    /** One connection at a time is told anything [MQTT-3.1.4-3] [MQTT3-3.1.4-2]. */
    private void fenced(Client client, long attachment, Runnable answer) {
        if (client.channel != null && client.attachment == attachment) {
            barrier.whenEnded(
                    client.id,
                    () -> {
                        if (client.channel != null && client.attachment == attachment) {
                            sessions.afterWills(client.id, answer);
                        }
                    });
        }
    }

    private void answer(Client client, Attached attached, AttachRequest request) {
        ClientChannel channel = client.channel;
        if (channel == null || client.attachment != attached.attachment()) {
            return;
        }
        DurableSession session = client.session;
        if (session != null) {
            try {
                session.attach(request.receiveMaximum());
                limitWindow(client, session);
            } catch (StorageException e) {
                disconnect(client);
                LOG.error("cannot resume the session of {}: {}", client.id, e.getMessage());
                channel.refused(ReasonCode.SERVER_UNAVAILABLE, ShardStopped.UNAVAILABLE);
                return;
            }
        }
        client.answered = true;
        channel.attached(
                session != null && request.principal().groups().contains(Principal.EXTERNAL)
                        ? withSubscriptions(attached, session)
                        : attached);
        presence.connected(client, request.address(), request.caller());
        if (shard.journal().isPaused()) {
            sendAway(client, shard.journal().refusal());
        } else {
            goOnline(client);
        }
    }

    private static Attached withSubscriptions(Attached attached, DurableSession session) {
        Map<String, QoS> filters = new TreeMap<>();
        session.subscriptions()
                .values()
                .forEach(each -> filters.put(each.filter().text(), each.options().maximumQos()));
        return new Attached(
                attached.attachment(), attached.sessionPresent(), attached.durable(), filters);
    }

    private void goOnline(Client client) {
        DurableSubscriber subscriber = client.subscriber;
        if (client.session != null && subscriber != null) {
            online(subscriber, true);
            shard.metrics().sessionsOnline.addAndGet(Sessions.devices(client));
            scheduler.wake(client);
        }
    }

    private void refuse(Client client, long attachment) {
        ClientChannel channel = client.channel;
        if (channel != null && client.attachment == attachment) {
            disconnect(client);
            if (client.session == null) {
                shard.clients().remove(client.id);
            }
            channel.refused(
                    shard.journal().isLost()
                            ? ReasonCode.USE_ANOTHER_SERVER
                            : ReasonCode.SERVER_UNAVAILABLE,
                    "the session could not be stored");
        }
    }

    /** A connection that another leader attached: adopted if nothing newer is known. */
    public void reattach(ReattachRequest request) {
        Client known = sessions.find(request.clientId());
        SessionRow row = known == null ? null : known.row();
        boolean current =
                row != null
                        ? row.live() && row.attachment() == request.attachment()
                        : !request.stored()
                                && (known == null || known.attachment <= request.attachment());
        boolean sameKind = (row != null && row.durable()) == request.durable();
        if (!current || !sameKind) {
            // A successor that has ended may have been an abandoned CONNECT, and some clients give
            // up after a takeover.
            boolean replaced =
                    known != null && known.attachment > request.attachment() && isLive(known);
            barrier.closing(request.clientId(), request.attachment());
            request.channel()
                    .close(
                            replaced ? ReasonCode.SESSION_TAKEN_OVER : ReasonCode.UNSPECIFIED_ERROR,
                            replaced ? TAKEN_OVER : PRESUMED_LOST);
            return;
        }
        Client client = shard.clients().computeIfAbsent(request.clientId(), Client::new);
        if (client.attachment == request.attachment()) {
            announcedAnew(client);
        } else if (client.channel != null) {
            client.channel.close(ReasonCode.SESSION_TAKEN_OVER, TAKEN_OVER);
            disconnect(client);
        }
        lastAttachment = Math.max(lastAttachment, request.attachment());
        client.attachment = request.attachment();
        connect(client, request.channel());
        client.principal = request.principal();
        presence.connected(client, request.address(), 0);
        client.answered = true;
        DurableSession session = client.session;
        if (session != null) {
            session.reattach(request.receiveMaximum()); // its window is sent again
            limitWindow(client, session);
            client.requireSubscriber().access().loginChanged();
        }
        goOnline(client);
    }

    private static void limitWindow(Client client, DurableSession session) {
        OutboxSender sender = session.outbox().sender();
        if (sender != null && client.kind() == QueueKind.BRIDGE) {
            sender.limitBytes(BRIDGE_WINDOW_BYTES);
        }
    }

    /** A connection has ended; a normal DISCONNECT drops its will [MQTT-3.14.4-3]. */
    public void detach(String clientId, long attachment, SessionCommand.Detach end) {
        boolean dropWill = end.dropWill();

        barrier.ended(clientId, attachment);
        Client client = shard.clients().get(clientId);
        if (client == null || client.channel == null || client.attachment != attachment) {
            sessions.replacedEnded(attachment, dropWill);
            return;
        }
        boolean restored = end.isLostWithoutWill() && cancelledWills.restore(client);
        cancelledWills.forget(clientId);
        boolean lazily = mayStoreLazily(client, client.channel, end);
        disconnect(client);
        // Without a reason, it closed before CONNACK or its node is gone.
        DisconnectReason implied =
                dropWill ? DisconnectReason.CONNECTION_LOST : DisconnectReason.NODE_LOST;
        presence.disconnected(clientId, Objects.requireNonNullElse(end.reason(), implied));
        sessions.disconnected(client, dropWill && !restored, end.sessionExpirySeconds(), lazily);
        probes.detached(clientId);
    }

    /**
     * If this node crashes first, another one repeats the detach, or its loss only makes the
     * session expire later. Never with a will, which the crash of both nodes would publish.
     */
    private boolean mayStoreLazily(
            Client client, ClientChannel channel, SessionCommand.Detach end) {

        return shard.settings().isClustered()
                && Sessions.willBytes(client) == 0
                && (channel.isRemote() || end.sessionExpirySeconds() < 0)
                && end.reason() == null // a presence event is committed anyway
                && shard.journal().takesMore();
    }

    /** Whether all nodes have announced their connections. */
    public void reattachOver(boolean answered) {
        barrier.reattachOver(answered);
    }

    /** Called about once a second. */
    public void tick() {
        barrier.tick();
        probes.tick();
        cancelledWills.tick();
    }

    /** The connection has another way to this shard: nothing goes by the former one any more. */
    private void announcedAnew(Client client) {
        ClientChannel former = client.channel;
        disconnect(client);
        if (former != null) {
            former.refused(ReasonCode.USE_ANOTHER_SERVER, "the connection has reattached");
        }
    }

    private void connect(Client client, ClientChannel channel) {
        client.channel = channel;
        client.attachedMillis = shard.now();
        shard.connected().add(client);
    }

    private void disconnect(Client client) {
        client.channel = null;
        shard.connected().remove(client);
        client.closeReaders();
        DurableSubscriber subscriber = client.subscriber;
        if (subscriber != null && subscriber.online()) {
            subscriber.session().outbox().forgetReadAhead();
            online(subscriber, false);
            shard.metrics().sessionsOnline.addAndGet(-Sessions.devices(client));
        }
    }

    /** Shared subscriptions prefer members that are connected, on other nodes too. */
    private void online(DurableSubscriber subscriber, boolean online) {
        subscriber.online(online);
        shard.trie().onlineChanged(subscriber, subscriber.session().subscriptions().values());
        subscriber.updateStalled(shard);
    }

    /**
     * Another node leads, or is about to: connections stay, and are sent there. Those that wait to
     * be let in have their answer first, if there will be one.
     */
    public void forget(String reason) {
        probes.rejectAll(ReasonCode.USE_ANOTHER_SERVER, reason);
        for (Client client : List.copyOf(shard.connected())) {
            if (client.answered || !shard.journal().leads()) {
                sendAway(client, reason);
            }
        }
    }

    private void sendAway(Client client, String reason) {
        ClientChannel channel = client.channel;
        if (channel != null) {
            disconnect(client);
            channel.refused(ReasonCode.USE_ANOTHER_SERVER, reason);
        }
    }

    /**
     * The shard can't serve durable sessions any more: their clients go, transient ones stay. Who
     * waits for an answer was refused already.
     */
    public void stop(String reason) {
        probes.rejectAll(ReasonCode.SERVER_UNAVAILABLE, reason);
        for (Client client : List.copyOf(shard.connected())) {
            ClientChannel channel = client.channel;
            if (client.session != null && channel != null) {
                disconnect(client);
                channel.close(ReasonCode.IMPLEMENTATION_SPECIFIC_ERROR, reason);
            }
        }
    }
}
