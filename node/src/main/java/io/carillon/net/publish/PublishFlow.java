package io.carillon.net.publish;

import static io.carillon.session.PublishOutcome.Denied.DENIED;
import static io.carillon.session.PublishOutcome.Stored.STORED;

import io.carillon.admission.Admission;
import io.carillon.admission.Denial;
import io.carillon.admission.Principals;
import io.carillon.admission.PublishCheck;
import io.carillon.admission.PublishEntry;
import io.carillon.auth.AccessDecision;
import io.carillon.auth.source.ClientDecisions;
import io.carillon.auth.source.Inquiry;
import io.carillon.loop.OnEventLoop;
import io.carillon.metadata.Capability;
import io.carillon.mqtt.packet.Packet;
import io.carillon.mqtt.packet.Puback;
import io.carillon.mqtt.packet.Publish;
import io.carillon.mqtt.packet.Pubrec;
import io.carillon.mqtt.packet.QoS;
import io.carillon.mqtt.packet.ReasonCode;
import io.carillon.mqtt.packet.UserProperties;
import io.carillon.net.backpressure.PublishPacer;
import io.carillon.net.backpressure.ReceiveQuota;
import io.carillon.net.connection.AuthorizationWait;
import io.carillon.net.connection.BrokerServices;
import io.carillon.net.connection.Client;
import io.carillon.net.connection.ClientConnection;
import io.carillon.net.connection.DenialHistory.Action;
import io.carillon.net.connection.DenialHistory.Attempt;
import io.carillon.net.connection.PublishRate;
import io.carillon.net.loop.NetCount;
import io.carillon.net.subscribe.DurableLink;
import io.carillon.net.subscribe.SessionLink;
import io.carillon.net.subscribe.TransientLink;
import io.carillon.record.Principal;
import io.carillon.session.DropRecord;
import io.carillon.session.OutcomeCodes;
import io.carillon.session.ProtocolViolation;
import io.carillon.session.PublishAttempt;
import io.carillon.session.PublishOutcome;
import io.carillon.session.PublishOutcome.Invalid;
import io.carillon.shard.api.Publication;
import io.carillon.topic.Match;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handles a client's PUBLISH: checks, authorizes, routes and acknowledges it.
 *
 * <p>An unauthorized message is dropped. An MQTT 5.0 client gets 0x87, and others get the usual
 * acknowledgement [MQTT3-3.3.5-2]. Closing the connection instead would make the client reconnect
 * and retry forever.
 */
@OnEventLoop
public final class PublishFlow implements AckQueue.Sink {
    private static final Logger LOG = LoggerFactory.getLogger("io.carillon.net");
    private static final int LARGE_MESSAGE_BYTES = 1_024;

    private final ClientConnection connection;
    private final BrokerServices broker;
    private final Client client;
    private final SessionLink session;
    private final ReceiveQuota quota;
    private final PublishRoutes routes;
    private final AckQueue acks;
    private final SparsePublisher sparse;
    private final PublishPacer.Publisher pacing;
    private final Admission admission;
    private final PublishEntry entry;

    private final @Nullable Resends resends;
    private final @Nullable ClientDecisions external;
    private @Nullable PublishThrottle throttle;
    private boolean pinned;
    private boolean refusalLogged;
    private boolean failureLogged;
    private boolean riskLogged;

    /**
     * Whether the first message came from a bridge, or null before that. Released bridges drop a
     * message that a quota refuses, but resend one that meets an error.
     */
    private @Nullable Boolean isBridge;

    public PublishFlow(
            ClientConnection connection,
            BrokerServices broker,
            Client client,
            SessionLink session,
            ReceiveQuota quota) {
        this.connection = connection;
        this.broker = broker;
        this.client = client;
        this.session = session;
        this.quota = quota;
        this.external = ClientDecisions.of(client.identity());
        this.admission = broker.admission();
        this.entry =
                switch (connection.listener().transport()) {
                    case TCP, TLS, WEBSOCKET, SECURE_WEBSOCKET -> PublishEntry.CLIENT;
                    case UDP, DTLS -> PublishEntry.MQTT_SN;
                    case IN_PROCESS -> PublishEntry.BRIDGE;
                };

        this.resends =
                connection.listener().compatibility().rejectsByClosing(client)
                                || client.isBridge()
                                || entry == PublishEntry.BRIDGE
                        ? new Resends(client.attachment())
                        : null;
        this.sparse = new SparsePublisher(connection, broker);
        this.routes = new PublishRoutes(broker.access());
        this.acks =
                new AckQueue(
                        connection.deliveryLoop(), this, broker.limits().publishTimeoutMillis());
        this.pacing =
                broker.backpressure(connection.deliveryLoop()).pacer().publisher(connection.gate());
        limitsChanged();
    }

    public void limitsChanged() {
        PublishRate rate = broker.limits().publishRate();
        if (throttle != null) {
            throttle.follow(connection.quotas());
        } else if ((rate.isLimited() || !connection.quotas().isEmpty())
                && entry.requires(PublishCheck.RATE)) {
            throttle = new PublishThrottle(connection, client.id(), rate);
        }
    }

    /** Suspends the stored publish rates for that long. */
    public void flushThrottled(long nanos) {
        if (throttle != null) {
            throttle.flush(nanos);
        }
    }

    public void publish(Publish received) {
        publish(received, received);
    }

    /**
     * Returns false if authorization is pending. The stage then gets {@code trigger} again later.
     */
    public boolean publish(Publish received, Packet trigger) {
        PublishRoute route = routes.of(received.message().topic());
        if (external != null) {
            route.expire(external.chain().epoch());
        }
        Denial denial = route.check(received, admission, entry, client.identity());
        if (denial != null && denial.equals(Denial.PENDING)) {
            awaitAuthorization(received, trigger);
            return false;
        }
        handle(received, route, denial);
        if (pinned) {
            pinned = false;
            Objects.requireNonNull(external).pin(null);
        }
        return true;
    }

    private void awaitAuthorization(Publish packet, Packet trigger) {
        ClientDecisions decisions = Objects.requireNonNull(external);
        PublishTarget target =
                new PublishTarget(packet.message().topic(), packet.qos(), packet.retain());
        pinned = true;
        new AuthorizationWait<Inquiry>(
                        connection,
                        () ->
                                decisions.inquire(
                                        client.identity(),
                                        who -> target.decide(broker.access(), who)),
                        answers -> decisions.pin(answers.isStale() ? null : answers))
                .hold(trigger);
    }

    private void handle(Publish received, PublishRoute route, @Nullable Denial denial) {
        connection.publishReceived();
        if (throttle != null) {
            throttle.published(received.message());
        }
        if (resends != null && resends.received(received)) {
            acks.resending();
        }
        Publish packet = connection.timed(received);

        if (denial != null) {
            deny(packet, denial);
            return;
        }
        // [MQTT-3.3.4-1] [MQTT3-3.3.4-1]
        switch (packet.qos()) {
            case AT_MOST_ONCE -> broker.router().publish(publication(packet), match(route), null);
            case AT_LEAST_ONCE -> atLeastOnce(packet, route);
            case EXACTLY_ONCE -> exactlyOnce(packet, route);
        }
    }

    /** Call before any further packet of the client is handled. */
    public void releaseHeld() {
        sparse.release();
    }

    public void permissionsChanged() {
        routes.clear();
    }

    private void deny(Publish packet, Denial denial) {
        switch (denial.check()) {
            case ACL, RESERVED_TOPIC, BRIDGE_STATE -> refuse(packet);
            case DELAY -> rejectDelay(packet, denial.cause());
            case CONTROL_CHARACTERS, CONTROL_CHARACTERS_IN_DELETE ->
                    rejectTopic(packet, denial.cause());
            case SIZE, TOPIC_BYTES, TOPIC_LEVELS, USER_PROPERTIES, QOS, RETAIN, RATE ->
                    throw new ProtocolViolation(denial.reasonCode(), denial.cause());
        }
    }

    private void atLeastOnce(Publish packet, PublishRoute route) {
        quota.take();
        Match match = match(route);
        if (sparse.publishes(match, packet.message().topic())) {
            sparse.hold(() -> route(packet, route, match(route)));
        } else {
            route(packet, route, match);
        }
    }

    private void exactlyOnce(Publish packet, PublishRoute route) {
        switch (session) {
            case DurableLink durable -> {
                quota.take();
                countFanOut(packet, route);
                pace(packet);
                detectBridge(packet);
                durable.received(packet, attempt(packet), Boolean.TRUE.equals(isBridge));
            }
            case TransientLink transientLink -> {
                if (transientLink.receive(packet.packetId())) {
                    quota.take();
                    route(packet, route, match(route));
                } else {
                    repeated(packet.packetId());
                }
            }
        }
    }

    /** A retransmission is acknowledged in order, but not published again [MQTT-4.3.3-10]. */
    private void repeated(int packetId) {
        if (!acks.isPending(packetId, QoS.EXACTLY_ONCE)) {
            acks.answer(packetId, QoS.EXACTLY_ONCE, STORED);
        }
    }

    private void detectBridge(Publish packet) {
        if (isBridge == null) {
            isBridge =
                    client.isV5()
                            && (client.isBridge()
                                    || BridgeProperty.isIn(packet.message().properties()));
        }
    }

    /** True if the outcome comes later. */
    private boolean route(Publish packet, PublishRoute route, Match match) {
        detectBridge(packet);
        PendingAck ack = new PendingAck(acks, packet.packetId(), packet.qos());
        Publication publication = publication(packet);
        if (resends == null
                && session instanceof DurableLink
                && shardsSupport(Capability.TRANSMISSIONS)) {
            publication = publication.sentAs(packet);
        }
        PublishOutcome outcome = broker.router().publish(publication, match, ack);
        if (outcome != null) {
            acks.answer(packet.packetId(), packet.qos(), outcome);
        } else {
            countFanOut(packet, route);
            pace(packet);
            acks.await(ack);
        }
        return outcome == null;
    }

    /**
     * Counts the message's copies: each shard stores its own, and other publishers would wait
     * behind a whole window of such messages.
     */
    private void countFanOut(Publish packet, PublishRoute route) {
        long bytes = packet.message().bytes();
        int copies = bytes < LARGE_MESSAGE_BYTES ? 0 : match(route).deliveryLoops().length;
        if (copies > 2) {
            quota.fansOut(packet.packetId(), bytes * copies);
        }
    }

    private void pace(Publish packet) {
        if (pacing.published(packet.packetId(), packet.message().topic())) {
            connection.count(NetCount.PUBLISHERS_PAUSED);
        }
    }

    /** Packets of a persistent session, which acknowledges QoS 2 messages itself. */
    public void fromSession(List<Packet> packets) {
        for (Packet packet : packets) {
            if (packet instanceof Pubrec pubrec) {
                pacing.acknowledged(pubrec.packetId());
                answered(
                        pubrec.packetId(),
                        pubrec.reason(),
                        OutcomeCodes.ofPeer(pubrec.reason(), pubrec.reasonString()));
            }
        }
    }

    private Publication publication(Publish packet) {
        return new Publication(
                packet.message(),
                packet.qos(),
                packet.retain(),
                client.id(),
                client.attachment(),
                null,
                isRetained(packet)
                                || broker.sessions().recordsPublishers()
                                || admission.delays().appliesTo(packet.message().topic())
                        ? principal(packet)
                        : null,
                Publication.Source.PUBLISHER,
                attempt(packet),
                List.of(),
                null);
    }

    /**
     * Whether the capability is on. Always true on a standalone node, which uses a released format.
     */
    private boolean shardsSupport(Capability capability) {
        return !broker.sessions().leadersChange() || broker.features().shards().allows(capability);
    }

    private @Nullable PublishAttempt attempt(Publish packet) {
        return resends != null
                        && packet.qos().acknowledged()
                        && shardsSupport(Capability.PUBLISH_ATTEMPTS)
                ? resends.attempt()
                : null;
    }

    private void answered(int packetId, ReasonCode reason, PublishOutcome outcome) {
        if (resends != null) {
            resends.answered(packetId, reason);
        } else if (reason.isError() && outcome.needsRetry() && entry == PublishEntry.CLIENT) {
            reportRiskOfLoss();
        }
    }

    private void reportRiskOfLoss() {
        connection.count(NetCount.REJECTIONS_BY_REASON_CODE);
        if (!riskLogged) {
            riskLogged = true;
            LOG.info(
                    "client {} at {} must publish a rejected message again; if its library hides reason codes, as Paho does, the message is lost: set listeners.{}.disconnectOnRejection to true (logged once per connection)",
                    client.id(),
                    connection.address(),
                    connection.listener().name());
        }
    }

    private Match match(PublishRoute route) {
        return route.match(broker.topics());
    }

    /** MQTT 3 has no negative acknowledgement, so its connection is closed, as Mosquitto does. */
    private void rejectTopic(Publish packet, String cause) {
        if (!client.isV5()) {
            throw new ProtocolViolation(ReasonCode.TOPIC_NAME_INVALID, cause);
        }
        if (packet.qos().acknowledged()) {
            quota.take();
            acks.answer(packet.packetId(), packet.qos(), new Invalid(cause));
        }
    }

    private void rejectDelay(Publish packet, String cause) {
        connection.count(NetCount.DELAYS_INVALID);
        rejectTopic(packet, cause);
        if (!failureLogged) {
            failureLogged = true;
            LOG.info(
                    "client {} at {} cannot publish to {}: {} (logged once per connection)",
                    client.id(),
                    connection.address(),
                    packet.message().topic(),
                    cause);
        }
    }

    private void refuse(Publish packet) {
        connection.count(NetCount.PUBLISHES_NOT_AUTHORIZED);
        connection.decided(
                packet.message().topic().name(), packet.qos(), DropRecord.Reason.NOT_AUTHORIZED);
        Supplier<AccessDecision> why =
                () ->
                        Admission.whyPublish(
                                broker.access(),
                                client.identity(),
                                packet.message().topic(),
                                packet.qos(),
                                packet.retain());
        connection.denied(
                new Attempt(
                        Action.PUBLISH,
                        client.id(),
                        Objects.requireNonNullElse(client.identity().userName(), ""),
                        packet.message().topic().name(),
                        packet.qos(),
                        packet.retain()),
                client.identity(),
                () -> why.get().by());
        if (!refusalLogged) {
            refusalLogged = true;
            LOG.info(
                    "client {} at {} may not publish to {}{}: the message is dropped (logged once per connection)",
                    client.id(),
                    connection.address(),
                    packet.message().topic(),
                    why.get().inBrackets());
        }
        if (!packet.qos().acknowledged()) {
            return;
        }
        if (packet.qos() == QoS.EXACTLY_ONCE
                && !client.isV5()
                && session instanceof TransientLink link
                && !link.receive(packet.packetId())) {
            repeated(packet.packetId());
            return;
        }
        quota.take();
        acks.answer(packet.packetId(), packet.qos(), DENIED);
    }

    /** Acknowledges a message that has been stored and delivered everywhere, or has failed. */
    @Override
    public void acknowledge(int packetId, QoS qos, PublishOutcome outcome) {
        pacing.acknowledged(packetId);
        if (acks.size() == 0) {
            sparse.idle();
        }
        if (connection.isClosed()) {
            return;
        }
        String cause = outcome.cause();
        if (cause != null && !(outcome instanceof Invalid) && !failureLogged) {
            failureLogged = true;
            LOG.info(
                    "client {} at {}: its messages can't be stored ({}); logged once per connection",
                    client.id(),
                    connection.address(),
                    cause);
        }
        if (connection.listener().compatibility().closesOn(outcome, client)) {
            connection.close(
                    OutcomeCodes.mqtt5(outcome, true),
                    "message "
                            + packetId
                            + " could not be stored"
                            + (cause == null ? "" : ": " + cause));
            return;
        }
        ReasonCode reason =
                client.isV5()
                        ? OutcomeCodes.mqtt5(outcome, Boolean.TRUE.equals(isBridge))
                        : ReasonCode.SUCCESS;
        answered(packetId, reason, outcome);
        if (qos == QoS.AT_LEAST_ONCE) {
            // [MQTT-4.3.2-4] [MQTT3-4.3.2-2]
            send(new Puback(packetId, reason, cause, UserProperties.NONE));
            return;
        }
        if (reason.isError() && session instanceof TransientLink link) {
            link.refuse(packetId);
        }
        // [MQTT-4.3.3-8] [MQTT3-4.3.3-2]
        send(new Pubrec(packetId, reason, cause, UserProperties.NONE));
    }

    /**
     * Closes the connection without acknowledging a message that was not stored in time, so that
     * the client resends it after reconnecting.
     */
    @Override
    public void overdue() {
        String fullDisk = broker.sessions().fullDisk();
        connection.close(
                ReasonCode.IMPLEMENTATION_SPECIFIC_ERROR,
                "a message was not stored within mqtt.publishTimeout"
                        + (fullDisk == null ? "" : ": " + fullDisk));
    }

    @Override
    public boolean resends() {
        return resends != null;
    }

    private void send(Packet packet) {
        connection.write(packet);
        quota.sent(packet);
    }

    /** Whether the client publishes faster than its messages are acknowledged. */
    public boolean outrunsAcknowledgements() {
        return acks.isSlow();
    }

    public void ended() {
        sparse.release();
        acks.clear();
        if (throttle != null) {
            throttle.stop();
        }
    }

    public List<PublishTarget> recentPublishes() {
        return routes.used();
    }

    /**
     * Returns the principal, with its login details only if they are needed: to authorize a
     * retained or delayed message again later, or for a rule that reads attributes.
     */
    private Principal principal(Publish packet) {
        return isRetained(packet)
                        || packet.message().topic().isReserved()
                        || broker.sessions().recordsAttributes()
                ? Principals.ofAuthor(broker.access(), client.identity())
                : client.principal();
    }

    private boolean isRetained(Publish packet) {
        return packet.retain()
                || broker.features().shards().isBirth(packet.message().topic(), client.id());
    }
}
