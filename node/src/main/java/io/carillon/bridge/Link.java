package io.carillon.bridge;

import io.carillon.loop.AnyThread;
import io.carillon.loop.OnEventLoop;
import io.carillon.mqtt.packet.Connack;
import io.carillon.mqtt.packet.Disconnect;
import io.carillon.mqtt.packet.Packet;
import io.carillon.mqtt.packet.Pingresp;
import io.carillon.mqtt.packet.Puback;
import io.carillon.mqtt.packet.Pubcomp;
import io.carillon.mqtt.packet.Publish;
import io.carillon.mqtt.packet.Pubrec;
import io.carillon.mqtt.packet.Pubrel;
import io.carillon.mqtt.packet.ReasonCode;
import io.carillon.mqtt.packet.Suback;
import io.carillon.mqtt.packet.SubscriptionOptions.RetainHandling;
import io.carillon.mqtt.packet.Unsuback;
import java.util.concurrent.CompletableFuture;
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

    /** Told how it goes; {@code lost} comes once, unless the link was closed. */
    interface User {
        /**
         * Both brokers are connected.
         *
         * @param remote HOST:PORT of the other one
         */
        void up(String remote);

        /** A negative delay stands for the usual backoff. */
        void lost(String cause, long retryMillis);

        void problem(String problem);

        /** The other broker does not know the private bit of bridges. */
        void refusedAsBridge();

        /** It closed the connection instead of an answer: perhaps it does not know that bit. */
        void unanswered();
    }

    private final Setup setup;
    private final ConnectAttempt attempt;
    private final BridgeDirection out;
    private final BridgeDirection in;
    private final User user;
    private final boolean asBridge;
    private final boolean retainedPassed;
    private final boolean resumes;
    private final MqttClient remote;
    private final Future<?> late;
    private @Nullable MqttClient local;
    private @Nullable RemoteSubscriber subscribing;
    private boolean remoteAsked;
    private boolean remoteAnswered;
    private boolean remotePresent;
    private boolean up;
    private boolean closed;

    /**
     * A link that is not opened yet.
     *
     * @param asBridge whether to tell a 3.1.1 broker that this is a bridge
     * @param retainedPassed whether retained messages that are older than the link have passed
     * @param resumes whether the session here is from an earlier start or another node, with the
     *     same topics: if the other broker knows the bridge, too, they have passed then
     */
    Link(
            Setup setup,
            ConnectAttempt attempt,
            BridgeDirection out,
            BridgeDirection in,
            boolean asBridge,
            boolean retainedPassed,
            boolean resumes,
            User user) {
        this.setup = setup;
        this.attempt = attempt;
        this.out = out;
        this.in = in;
        this.asBridge = asBridge;
        this.retainedPassed = retainedPassed;
        this.resumes = resumes;
        this.user = user;
        this.late = setup.loop().schedule(this::late, OPEN_SECONDS_MAX, TimeUnit.SECONDS);
        this.remote = RemoteEnd.client(setup, this);
    }

    /** Begins to connect. Once. */
    void open() {
        RemoteEnd.open(setup, attempt, remote, cause -> lost(remote, cause));
    }

    private void late() {
        if (!up) {
            fail("a broker did not respond within " + OPEN_SECONDS_MAX + " s");
        }
    }

    @Override
    public void opened(MqttClient client) {
        if (isRemote(client)) {
            remoteAsked = true;
            client.connect(
                    RemoteEnd.connect(setup, attempt),
                    asBridge && !client.version().hasProperties());
        } else {
            int window = Math.min(setup.config().inflightMax(), remote.server().receiveMaximum());
            client.connect(LocalEnd.connect(setup, window), false);
        }
    }

    @Override
    public void received(MqttClient from, Packet packet) {
        switch (packet) {
            case Connack connack -> connected(from, connack);
            case Publish _, Pubrel _, Puback _, Pubrec _, Pubcomp _ when !up ->
                    fail(name(from) + " sent a " + packet.name() + " before CONNACK");
            case Suback suback -> subscribed(from, suback);
            case Publish publish -> direction(from).publish(publish);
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
        if (isRemote(from)) {
            remotePresent = connack.sessionPresent();
            remote.pause();
            local = LocalEnd.open(setup, this);
        } else {
            begin(from, connack.sessionPresent());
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
                    if (asBridge && !from.version().hasProperties()) {
                        user.refusedAsBridge();
                    }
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
        late.cancel(false);
        out.begin(new Ends(here, remote), !localPresent);
        in.begin(new Ends(remote, here), !remotePresent);
        // Sent again, an old value would replace a newer one where both brokers write to a topic.
        boolean known = localPresent && remotePresent && (retainedPassed || resumes);
        setup.out().subscribe(here, known ? RetainHandling.NEVER : RetainHandling.ALWAYS);
        // Before 5.0 a SUBSCRIBE brings all retained messages, whether wanted or not.
        if (remote.version().hasProperties() || !remotePresent || !retainedPassed) {
            RetainHandling wanted = known ? RetainHandling.IF_NEW : RetainHandling.ALWAYS;
            subscribing = RemoteSubscriber.begin(setup.in(), remote, wanted);
        }
        RemoteEnd.tell(setup, remote, true);
        Integer serverKeepAlive = remote.server().serverKeepAliveSeconds();
        remote.keepAlive(
                serverKeepAlive == null
                        ? setup.config().remote().keepAliveSeconds()
                        : serverKeepAlive);
        user.up(attempt.remote().toString());
        remote.resume();
    }

    /** This broker refuses a bridge nothing. */
    private void subscribed(MqttClient from, Suback suback) {
        if (subscribing != null && isRemote(from)) {
            subscribing.answered(
                    suback,
                    (filter, reason) ->
                            LOG.warn(
                                    "bridge {}: {} rejected the subscription to {}: {}",
                                    setup.name(),
                                    name(from),
                                    filter,
                                    reason));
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
        remote.flush();
        if (local != null) {
            local.flush();
        }
    }

    /** Who can't follow stops the reading from the other side. */
    @Override
    public void writabilityChanged(MqttClient client, boolean writable) {
        if (up && writable) {
            other(client).resume();
        } else if (up) {
            other(client).pause();
        }
    }

    @Override
    public void lost(MqttClient client, String cause) {
        if (remoteAsked && !remoteAnswered) {
            user.unanswered();
        }
        ended(client, null, name(client) + ": " + cause);
    }

    private void ended(MqttClient by, @Nullable ReasonCode reason, String cause) {
        fail(cause, up && !closed ? direction(other(by)).lost(reason, cause) : -1);
    }

    private void fail(String cause) {
        fail(cause, -1);
    }

    private void fail(String cause, long retryMillis) {
        if (!closed) {
            end();
            user.lost(cause, retryMillis);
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
        out.end();
        in.end();
        late.cancel(false);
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
        public boolean deadLetter(Publish packet, String reason, Runnable stored) {
            if (setup.config().cleanStart()) {
                return false;
            }
            if (closed) {
                return true; // a write failed because the link has ended; the message comes again
            }
            CompletableFuture<Boolean> added =
                    setup.home().deadLetter(setup.sessionId(), packet, isIncoming(), reason);
            var _ =
                    added.whenComplete(
                            (fits, failure) ->
                                    later(
                                            0,
                                            Boolean.TRUE.equals(fits)
                                                    ? stored
                                                    : () -> notStored(failure)));
            return true;
        }

        private void notStored(@Nullable Throwable failure) {
            fail(
                    failure == null
                            ? "its dead-letter queue is full; replay or purge it with carillonctl bridge dead-letters"
                            : "cannot store a dead letter: " + MqttClient.text(failure));
        }

        @AnyThread
        @Override
        public void later(long millis, Runnable task) {
            Runnable unlessClosed =
                    () -> {
                        if (!closed) {
                            task.run();
                            turnEnded(from);
                        }
                    };
            var _ = setup.loop().schedule(unlessClosed, millis, TimeUnit.MILLISECONDS);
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
