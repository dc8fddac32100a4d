package io.carillon.bridge;

import io.carillon.config.bridge.BridgeConfig;
import io.carillon.loop.OnEventLoop;
import io.carillon.mqtt.packet.BridgeGreeting;
import io.carillon.mqtt.packet.Connack;
import io.carillon.mqtt.packet.ConnackProperties;
import io.carillon.mqtt.packet.Disconnect;
import io.carillon.mqtt.packet.Packet;
import io.carillon.mqtt.packet.Pingresp;
import io.carillon.mqtt.packet.Puback;
import io.carillon.mqtt.packet.Pubcomp;
import io.carillon.mqtt.packet.Publish;
import io.carillon.mqtt.packet.Pubrec;
import io.carillon.mqtt.packet.Pubrel;
import io.carillon.mqtt.packet.QoS;
import io.carillon.mqtt.packet.ReasonCode;
import io.carillon.mqtt.packet.Suback;
import io.carillon.mqtt.packet.SubscriptionOptions.RetainHandling;
import io.carillon.mqtt.packet.Unsuback;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Two connections that belong together: the other broker's first, then this one's. Each ends with
 * the other. Messages flow once both are there; until then the other broker's wait unread.
 */
@OnEventLoop
final class Link implements MqttClient.User {
    private static final Logger LOG = LoggerFactory.getLogger("io.carillon.bridge");
    private static final int OPEN_SECONDS_MAX = 30;

    /** While bytes arrive: a TLS handshake at 2,400 bit/s takes longer than one period. */
    private static final int OPEN_PERIODS_MAX = 4;

    /** Mosquitto's default. Beyond it, Mosquitto stalls or discards QoS 2 messages. */
    private static final int UNANNOUNCED_RECEIVE_MAXIMUM = 20;

    /** Told how it goes; {@code lost} comes once, unless the link was closed. */
    interface User {
        /**
         * Both brokers are connected.
         *
         * @param remote HOST:PORT of the other one
         */
        void up(String remote);

        /** A negative delay stands for the usual backoff. */
        void lost(Loss loss, String cause, long retryMillis);

        void problem(String problem);
    }

    private final Setup setup;
    private final ConnectAttempt attempt;
    private final BridgeDirection out;
    private final BridgeDirection in;
    private final User user;
    private final LinkHistory history;
    private final MqttClient remote;
    private final List<Future<?>> timers = new ArrayList<>();
    private @Nullable MqttClient local;
    private @Nullable RemoteSubscriber subscribing;
    private boolean remoteAsked;
    private boolean remoteAnswered;
    private long askedMillis;
    private long quietMillis;
    private boolean up;
    private boolean closed;

    Link(
            Setup setup,
            ConnectAttempt attempt,
            BridgeDirection out,
            BridgeDirection in,
            LinkHistory history,
            User user) {
        this.setup = setup;
        this.attempt = attempt;
        this.out = out;
        this.in = in;
        this.history = history;
        this.user = user;
        this.remote = RemoteEnd.client(setup, this);
        remote.window().startAt(history.windowBytes);
    }

    /** Begins to connect. Outgoing messages then wait for the given time. Call it once. */
    void open(long waitMillis) {
        quietMillis = waitMillis;
        later(1_000L * OPEN_SECONDS_MAX, () -> checkOpen(1));
        RemoteEnd.open(setup, attempt, remote, cause -> lost(remote, cause));
    }

    private void checkOpen(int periods) {
        if (!up && remote.pollHeard() && periods < OPEN_PERIODS_MAX) {
            later(1_000L * OPEN_SECONDS_MAX, () -> checkOpen(periods + 1));
        } else if (!up) {
            (local == null ? remote : local)
                    .timeOut("no response within " + OPEN_SECONDS_MAX + " s");
        }
    }

    @Override
    public void opened(MqttClient client) {
        if (isRemote(client)) {
            remoteAsked = true;
            askedMillis = setup.monotonicMillis();
            client.connect(RemoteEnd.connect(setup, attempt), history.bridgeBit.isSet());
        } else {
            client.connect(LocalEnd.connect(setup, inflightMax()), false);
        }
    }

    private int inflightMax() {
        BridgeConfig config = setup.config();
        int announced = remote.server().receiveMaximum();
        boolean unknown =
                announced == ConnackProperties.DEFAULT.receiveMaximum()
                        && !BridgeGreeting.isIn(remote.server().userProperties());
        boolean qos2 = setup.out().all().stream().anyMatch(each -> each.qos() == QoS.EXACTLY_ONCE);
        return unknown && qos2 && !config.given().inflightMax()
                ? UNANNOUNCED_RECEIVE_MAXIMUM
                : Math.min(config.inflightMax(), announced);
    }

    @Override
    public void received(MqttClient from, Packet packet) {
        switch (packet) {
            case Connack connack -> connected(from, connack);
            case Publish _, Pubrel _, Puback _, Pubrec _, Pubcomp _ when !up ->
                    fail(name(from) + " sent a " + packet.name() + " before CONNACK");
            case Suback suback -> subscribed(from, suback);
            case Publish publish -> {
                direction(from).publish(publish);
                if (!isRemote(from) && !out.drain()) {
                    from.pause();
                }
            }
            case Pubrel pubrel -> direction(from).release(pubrel);
            case Puback _, Pubrec _, Pubcomp _ -> direction(other(from)).answer(packet);
            case Disconnect(ReasonCode reason, _, String text, _, _) ->
                    ended(
                            from,
                            reason,
                            name(from) + " sent DISCONNECT: " + reason + inBrackets(text));
            case Pingresp _, Unsuback _ -> {}
            default -> fail(name(from) + " sent a " + packet.name());
        }
    }

    private void connected(MqttClient from, Connack connack) {
        remoteAnswered = true; // which is the first
        if (connack.reason().isError()) {
            refused(from, connack);
            return;
        }
        from.accepted(connack.properties());
        if (!connack.sessionPresent()) {
            out.retained().restart();
            in.retained().restart();
            history.newRemoteSession |= isRemote(from);
        }
        if (!isRemote(from)) {
            begin(from, connack.sessionPresent());
        } else if (history.bridgeBit.accepted()) {
            remote.pause();
            local = LocalEnd.open(setup, this);
        } else {
            remote.write(new Disconnect(ReasonCode.SUCCESS, null));
            fail(
                    Loss.NETWORK,
                    "checking whether " + name(from) + " supports bridge connections",
                    0);
        }
    }

    private void refused(MqttClient from, Connack connack) {
        ReasonCode reason = connack.reason();
        String cause =
                name(from)
                        + " rejected the bridge: "
                        + reason
                        + inBrackets(connack.properties().reasonString());
        if (isRemote(from)) {
            switch (reason) {
                case UNSUPPORTED_PROTOCOL_VERSION -> {
                    history.bridgeBit.rejected();
                    cause += "; see " + key("protocol");
                }
                case BAD_USER_NAME_OR_PASSWORD, NOT_AUTHORIZED ->
                        cause += "; check " + key("userName") + " and " + key("passwordFile");
                case CLIENT_IDENTIFIER_NOT_VALID -> cause += "; set " + key("clientId");
                default -> {}
            }
        }
        fail(cause);
    }

    private void begin(MqttClient here, boolean localPresent) {
        up = true;
        out.begin(new Ends(here, remote), !localPresent);
        in.begin(new Ends(remote, here), history.newRemoteSession);
        history.newRemoteSession = false;
        history.roundTripMillis = remote.roundTripMillis();
        subscribe(out.retained(), () -> subscribeLocally(here));
        subscribe(in.retained(), this::subscribeRemotely);
        RemoteEnd.tell(setup, remote, true);
        Integer serverKeepAlive = remote.server().serverKeepAliveSeconds();
        remote.keepAlive(
                serverKeepAlive == null
                        ? setup.config().remote().keepAliveSeconds()
                        : serverKeepAlive,
                history.stalls,
                setup.network()::undeliveredBytes);
        if (quietMillis > 0) {
            here.pause();
            later(quietMillis, () -> quietMillis = 0);
        }
        user.up(attempt.remote().toString());
        remote.resume();
    }

    private void subscribe(RetainedSync retained, Runnable subscribe) {
        subscribe.run();
        if (retained.postponedMillis() > 0) {
            later(
                    retained.postponedMillis(),
                    () -> {
                        retained.resume();
                        subscribe.run();
                    });
        }
    }

    private void later(long millis, Runnable task) {
        Runnable turn =
                () -> {
                    task.run();
                    turnEnded(remote);
                };
        timers.removeIf(Future::isDone);
        if (!closed) {
            timers.add(setup.loop().schedule(turn, millis, TimeUnit.MILLISECONDS));
        }
    }

    private void subscribeLocally(MqttClient here) {
        if (out.retained().isNeeded()) {
            setup.out().subscribe(here, RetainHandling.ALWAYS);
        } else if (!history.subscribedLocally) {
            setup.out().subscribe(here, RetainHandling.NEVER); // a QoS may have changed
        }
    }

    private void subscribeRemotely() {
        // Before 5.0 a SUBSCRIBE brings all retained messages, whether wanted or not.
        boolean retained = in.retained().isNeeded();
        if (remote.version().hasProperties() || retained || !history.subscribedRemotely) {
            subscribing =
                    RemoteSubscriber.begin(
                            setup.in(),
                            remote,
                            retained ? RetainHandling.ALWAYS : RetainHandling.IF_NEW);
        }
    }

    /** This broker refuses a bridge nothing. */
    private void subscribed(MqttClient from, Suback suback) {
        if (!isRemote(from)) {
            history.subscribedLocally = true;
            out.retained().subscribed(setup.monotonicMillis());
        } else if (subscribing != null) {
            subscribing.answered(
                    suback,
                    (filter, reason) ->
                            LOG.warn(
                                    "bridge {}: {} rejected the subscription to {}: {}",
                                    setup.name(),
                                    name(from),
                                    filter,
                                    reason));
            if (subscribing.isComplete()) {
                history.subscribedRemotely = true;
                in.retained().subscribed(setup.monotonicMillis());
            }
        }
    }

    @Override
    public void unreadable(MqttClient from, Publish standIn, String cause) {
        if (up) {
            direction(from).deadLetter(standIn, cause);
        }
    }

    @Override
    public void turnEnded(MqttClient client) {
        if (up && quietMillis == 0 && local != null && out.drain()) {
            local.resume();
        }
        remote.flush();
        if (local != null) {
            local.flush();
        }
    }

    @Override
    public void writabilityChanged(MqttClient client, boolean writable) {
        if (!up) {
            return;
        }
        if (!isRemote(client) && writable) {
            remote.resume();
        } else if (!isRemote(client)) {
            remote.pause();
        } else if (writable) {
            // Not now: this may be the middle of a write.
            setup.loop().execute(() -> turnEnded(client));
        }
    }

    @Override
    public void lost(MqttClient client, String cause) {
        if (remoteAsked && !remoteAnswered) {
            unanswered();
        }
        ended(client, null, name(client) + ": " + cause);
    }

    private void unanswered() {
        if (!remote.hasTimedOut()) {
            history.bridgeBit.unanswered();
        }
        if (setup.monotonicMillis() - askedMillis > history.roundTripMillis / 2) {
            // The CONNECT may have begun an empty session, which the next CONNACK reports as
            // present.
            history.subscribedRemotely = false;
        }
    }

    private void ended(MqttClient by, @Nullable ReasonCode reason, String cause) {
        boolean mayBeMessage = up && !closed && !by.hasTimedOut();
        boolean mayGetMore = out.window().mayGetMore(inflightMax());
        long retryMillis = mayBeMessage ? direction(other(by)).lost(reason, cause) : -1;
        if (up && out.window().lacksWitness()) {
            fail(mayGetMore ? Loss.NO_WITNESS : Loss.ERROR, cause, -1);
            return;
        }
        // Some services reject a client by closing the connection after the TLS handshake.
        boolean rejected = remote.hasReachedTls() && !remoteAnswered;
        boolean network =
                isRemote(by)
                        && (by.hasTimedOut()
                                || reason == ReasonCode.KEEP_ALIVE_TIMEOUT
                                || (reason == null && !rejected));
        boolean idle = network && mayBeMessage && retryMillis < 0 && !remote.wasBusy();
        if (isRemote(by) && (idle || reason == ReasonCode.SESSION_TAKEN_OVER)) {
            cause += "; if this repeats, check that " + key("clientId") + " is unique";
        }
        fail(idle ? Loss.CLOSED_IDLE : network ? Loss.NETWORK : Loss.ERROR, cause, retryMillis);
    }

    private void fail(String cause) {
        fail(Loss.ERROR, cause, -1);
    }

    private void fail(Loss loss, String cause, long retryMillis) {
        if (!closed) {
            end();
            user.lost(loss, cause, retryMillis);
        }
    }

    /** Says goodbye to both brokers. */
    void close() {
        if (closed) {
            return;
        }
        if (up) {
            RemoteEnd.tell(setup, remote, false);
            remote.write(new Disconnect(ReasonCode.SUCCESS, null));
        }
        end();
    }

    private void end() {
        closed = true;
        // The next link may be a slower one, which a large window would flood.
        history.windowBytes =
                remote.hasTimedOut()
                        ? ByteWindow.INITIAL_BYTES
                        : Math.min(remote.window().limit(), 8 * ByteWindow.INITIAL_BYTES);
        out.end();
        in.end();
        timers.forEach(each -> each.cancel(false));
        remote.close();
        if (local != null) {
            local.close();
        }
    }

    private BridgeDirection direction(MqttClient from) {
        return isRemote(from) ? in : out;
    }

    @SuppressWarnings("ReferenceEquality") // one of two connections
    private boolean isRemote(MqttClient client) {
        return client == remote;
    }

    private MqttClient other(MqttClient client) {
        return isRemote(client) && local != null ? local : remote;
    }

    private String name(MqttClient client) {
        return isRemote(client) ? "the broker at " + attempt.remote() : "this broker";
    }

    private String key(String key) {
        return "bridges." + setup.name() + "." + key;
    }

    private static String inBrackets(@Nullable String text) {
        return text == null ? "" : " (" + text + ")";
    }

    private final class Ends implements BridgeDirection.Ends {
        private final MqttClient from;
        private final MqttClient to;

        Ends(MqttClient from, MqttClient to) {
            this.from = from;
            this.to = to;
        }

        @Override
        public MqttClient from() {
            return from;
        }

        @Override
        public MqttClient to() {
            return to;
        }

        @Override
        public boolean isIncoming() {
            return isRemote(from);
        }

        @Override
        public boolean deadLetter(
                Publish packet, String reason, Runnable stored, @Nullable Runnable full) {
            if (setup.config().cleanStart()) {
                return false;
            }
            if (closed) {
                return true; // a write failed because the link has ended; the message comes again
            }
            setup.onLoop(
                    setup.home().deadLetter(setup.sessionId(), packet, isIncoming(), reason),
                    (fits, failure) -> {
                        if (failure != null) {
                            fail("cannot store a dead letter: " + MqttClient.text(failure));
                        } else if (Boolean.TRUE.equals(fits)) {
                            stored.run();
                            from.flush();
                        } else if (full != null) {
                            later(0, full);
                        } else {
                            fail(
                                    "its dead-letter queue is full; replay or purge it with carillonctl bridge dead-letters");
                        }
                    });
            return true;
        }

        @Override
        public void later(long millis, Runnable task) {
            Link.this.later(millis, task);
        }

        @Override
        public void reconnect(String cause) {
            fail(cause);
        }

        @Override
        public void report(String problem) {
            user.problem(problem);
        }
    }
}
