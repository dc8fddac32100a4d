package io.carillon.simulation.random.client;

import static io.carillon.simulation.random.history.Timeline.NEVER;

import io.carillon.mqtt.packet.Connack;
import io.carillon.mqtt.packet.Disconnect;
import io.carillon.mqtt.packet.MqttVersion;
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
import io.carillon.mqtt.packet.Unsuback;
import io.carillon.simulation.random.history.Check;
import io.carillon.simulation.random.history.Delivery;
import io.carillon.simulation.random.history.Published;
import io.carillon.simulation.random.history.RareState;
import io.carillon.simulation.random.history.RunContext;
import io.carillon.simulation.world.SimAuthService;
import io.carillon.simulation.world.SimNode;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** An MQTT client that reconnects and retransmits as client libraries do. */
public final class Client {
    /** How long a CONNECT without a response may still take effect. */
    private static final long STALE_CONNECT_MILLIS = 40_000;

    public final String id;
    public final Options options;
    public final List<Filter> filters = new ArrayList<>();
    public final List<Connection> connections = new ArrayList<>();
    public final List<Session> sessions = new ArrayList<>();

    public Runnable onConnected = () -> {};
    public Runnable onSubscribed = () -> {};

    /** Sees each message on arrival. */
    public Consumer<Publish> onMessage = _ -> {};

    /** Processes a QoS 1 message; null leaves it unacknowledged. */
    public Function<Publish, @Nullable Puback> processor =
            publish -> new Puback(publish.packetId());

    private final RunContext run;
    private @Nullable Connection connection;
    private long offlineUntil = NEVER;
    private boolean startsOver;
    private int window;

    public Client(RunContext run, String id) {
        this.run = run;
        this.id = id;
        options = new Options(run.plan, id);
        sessions.add(new Session(run, options, filters));
    }

    public Session session() {
        return sessions.getLast();
    }

    public @Nullable Connection connection() {
        return connection;
    }

    public boolean isConnected() {
        return connection != null && connection.wasAccepted();
    }

    /** Whether it is connected and waits for no response. */
    public boolean isServed() {
        return isConnected()
                && session().subscriptions.areSettled()
                && session().outbox.inFlight().isEmpty();
    }

    public String state() {
        return (connections.isEmpty() ? id : connections.getLast())
                + (isConnected()
                        ? " waits for "
                                + (session().subscriptions.areSettled()
                                        ? session().outbox.inFlight().stream().limit(2).toList()
                                        : "a SUBACK")
                        : " is not connected");
    }

    public Client subscribe(String filter, QoS qos) {
        filters.add(new Filter(filter, qos));
        want(filters.getLast(), true);
        return this;
    }

    public void want(Filter filter, boolean wanted) {
        filter.wanted = wanted;
        if (isConnected()) {
            session().subscriptions.request(filter, connection, true);
        }
    }

    public boolean canPublish() {
        return isConnected() && session().outbox.inFlight().size() < window;
    }

    public Published publish(Published message) {
        message.version = options.version;
        message.source =
                message.qos == QoS.AT_MOST_ONCE
                        ? connection.toString()
                        : id + "/" + sessions.size();
        session().outbox.publish(message, connection);
        return message;
    }

    /** Connects now, and again whenever the connection is lost. */
    public void goOnline() {
        offlineUntil = 0;
        connect();
    }

    public void goOffline(Connection.End how, long millis) {
        offlineUntil = run.now() + millis;
        disconnect(how);
        run.world.in(millis, this::connect);
    }

    /** Makes the next connection a clean start. */
    public void startOver() {
        startsOver = true;
    }

    public void disconnect(Connection.End how) {
        Connection ended = connection;
        if (ended != null) {
            connection = null;
            run.trace.add(ended, "ends:", how);
            Outbox outbox = session().outbox;
            ended.wasHeldBack = outbox.inFlight().stream().anyMatch(outbox::mayBeRejected);
            ended.close(how);
            run.world.in(5 + run.world.upTo(options.reconnectMillisMax), this::connect);
        }
    }

    private void connect() {
        if (connection != null || run.now() < offlineUntil) {
            return;
        }
        // A load balancer notices late that a node is not ready.
        SimNode node =
                options.node != null
                        ? options.node.get()
                        : run.active && run.world.chance(20)
                                ? run.any(run.nodes)
                                : run.anyReadyNode();
        Connection attempt =
                new Connection(
                        run,
                        this,
                        node,
                        !options.isPersistent() || startsOver || isSessionUncertain());
        connection = attempt;
        connections.add(attempt);
        if (options.hasWill) {
            attempt.will =
                    run.newMessage("data/will", QoS.EXACTLY_ONCE, run.world.chance(50) ? 1_500 : 8);
            attempt.will.isWill = true;
            attempt.will.transmissions = 1;
        }
        run.trace.add(
                attempt,
                "connects to",
                node,
                options.version,
                attempt.cleanStart ? "with a clean start" : "to resume",
                attempt.will == null ? "" : attempt.will);
        attempt.send(
                options.connect(
                        id,
                        attempt.cleanStart,
                        run.plan.hasUsers() || options.user.equals(SimAuthService.USER),
                        attempt.will));
        run.world.in(
                options.connectTimeoutMillis,
                () -> {
                    if (attempt.end == null && !attempt.wasAccepted()) {
                        disconnect(Connection.End.TIMEOUT);
                    }
                });
    }

    /**
     * After a lost CONNACK, Session Present may refer to a new session that the client never saw.
     */
    private boolean isSessionUncertain() {
        if (!options.losesSessions || connections.isEmpty()) {
            return false;
        }
        long since = connections.getLast().openedAt - STALE_CONNECT_MILLIS;
        return !connections.getLast().wasAccepted()
                || connections.stream()
                        .anyMatch(each -> !each.wasAccepted() && each.endedAt > since);
    }

    void receive(Connection from, Packet packet) {
        Session session = session();
        switch (packet) {
            case Connack connack -> connack(from, connack);
            case Publish publish -> deliver(from, publish);
            case Puback ack ->
                    session.outbox.answered(
                            ack.packetId(),
                            QoS.AT_LEAST_ONCE,
                            ack.reason(),
                            ack.reasonString(),
                            from);
            case Pubrec ack ->
                    session.outbox.answered(
                            ack.packetId(),
                            QoS.EXACTLY_ONCE,
                            ack.reason(),
                            ack.reasonString(),
                            from);
            case Pubcomp ack -> session.outbox.completed(ack.packetId(), from);
            case Pubrel release -> {
                session.unreleased.remove(release.packetId());
                finish(
                        from,
                        release.packetId(),
                        new Pubcomp(release.packetId(), ReasonCode.SUCCESS));
            }
            case Suback ack -> {
                session.subscriptions.answered(ack.packetId(), ack.reasons(), from);
                run.world.in(1, onSubscribed);
            }
            case Unsuback ack ->
                    session.subscriptions.answered(ack.packetId(), ack.reasons(), from);
            case Pingresp _ -> from.pingAnswered();
            case Disconnect disconnect -> {
                run.trace.add(
                        from, "gets DISCONNECT", disconnect.reason(), disconnect.reasonString());
                from.reason = disconnect.reason();
                disconnect(Connection.End.BY_BROKER);
            }
            default -> run.findings.report(Check.PROTOCOL, from, "got", packet);
        }
    }

    private void connack(Connection from, Connack connack) {
        if (connack.reason().isError()) {
            run.trace.add(
                    from, "is rejected:", connack.reason(), connack.properties().reasonString());
            run.findings.reach(RareState.CONNECT_REJECTED);
            from.reason = connack.reason();
            disconnect(Connection.End.BY_BROKER);
            return;
        }
        from.acceptedAt = run.now();
        // MQTT 3.1 has no Session Present.
        from.sessionPresent =
                options.version == MqttVersion.V3_1 ? !from.cleanStart : connack.sessionPresent();
        run.trace.add(from, "is accepted, session present:", from.sessionPresent);
        startsOver = false;
        window = Math.min(options.window, connack.properties().receiveMaximum());
        if (!session().connections.isEmpty()) {
            Connection former = session().connections.getLast();
            if (former.end == Connection.End.TAKEOVER) {
                former.probeFence();
            }
            if (!from.sessionPresent) {
                sessions.add(new Session(run, options, filters));
            }
        }
        session().connections.add(from);
        session().subscriptions.connected(from, options.resubscribes);
        session().outbox.retransmit(from);
        onConnected.run();
        if (options.keepAliveSeconds > 0) {
            keepAlive(from);
        }
    }

    private void keepAlive(Connection over) {
        long pingedAt = run.now();
        run.world.in(
                1_000L * options.keepAliveSeconds,
                () -> {
                    if (over.end == null && over.heardAt < pingedAt) {
                        disconnect(Connection.End.TIMEOUT);
                    } else if (over.end == null) {
                        over.ping();
                        keepAlive(over);
                    }
                });
    }

    private void deliver(Connection from, Publish publish) {
        Session session = session();
        int packetId = publish.packetId();
        Published message = run.identify(publish.message());
        boolean isRepeat =
                publish.qos() == QoS.EXACTLY_ONCE && session.unreleased.contains(packetId);
        run.trace.add(
                from,
                isRepeat ? "ignores" : publish.retain() ? "receives retained" : "receives",
                message == null ? publish.message() : message,
                "as",
                packetId,
                publish.dup() ? "DUP" : "");
        if (options.processingMillis == 0 || run.now() > from.busyUntil + 10) {
            from.busySince = run.now();
        }
        if (!isRepeat) {
            if (message != null) {
                Delivery delivery =
                        new Delivery(
                                message, publish.qos(), publish.retain(), from.number, run.now());
                delivery.prompt = !publish.dup() && !from.impaired;
                delivery.busyMillis = run.now() - from.busySince;
                session.inbox.add(delivery);
                session.byPacketId.put(packetId, delivery);
            }
            if (publish.qos() == QoS.EXACTLY_ONCE) {
                session.unreleased.add(packetId);
            }
            onMessage.accept(publish);
        }
        if (publish.qos() == QoS.AT_MOST_ONCE || from.end != null) {
            return;
        }
        from.unacknowledged.add(packetId);
        if (options.version.hasProperties()
                && from.unacknowledged.size() > options.receiveMaximum) {
            run.findings.report(
                    Check.P8_BOUNDS,
                    from,
                    "got more than its Receive Maximum with",
                    message,
                    "at",
                    run.now());
        }
        from.busyUntil =
                Math.max(from.busyUntil, run.now()) + (run.active ? options.processingMillis : 0);
        run.world.in(from.busyUntil - run.now(), () -> acknowledge(from, publish));
    }

    private void acknowledge(Connection from, Publish publish) {
        if (from.end != null) {
            return;
        }
        if (publish.qos() == QoS.EXACTLY_ONCE) {
            from.send(new Pubrec(publish.packetId(), ReasonCode.SUCCESS));
        } else if (processor.apply(publish) instanceof Puback ack) {
            finish(from, publish.packetId(), ack);
        }
    }

    /** Also for a processor that acknowledges later. */
    public void finish(Connection from, int packetId, Packet last) {
        from.unacknowledged.remove(packetId);
        from.send(last);
        Delivery delivery = session().byPacketId.get(packetId);
        if (delivery != null) {
            delivery.finishedAt = run.now() + (from.impaired ? 10_000 : 0);
        }
    }

    @Override
    public String toString() {
        return id;
    }
}
