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
import io.carillon.mqtt.packet.Suback;
import io.carillon.mqtt.packet.Unsuback;
import io.carillon.simulation.random.history.Check;
import io.carillon.simulation.random.history.Published;
import io.carillon.simulation.random.history.RareState;
import io.carillon.simulation.random.history.RunContext;
import io.carillon.simulation.random.plan.Feature;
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

    public Runnable beforeRetransmitting = () -> {};
    public Runnable onConnected = () -> {};
    public Runnable onSubscribed = () -> {};

    /** Sees each message on arrival. */
    public Consumer<Publish> onMessage = _ -> {};

    /** Processes a QoS 1 message; null leaves it unacknowledged. */
    public Function<Publish, @Nullable Puback> processor =
            publish -> new Puback(publish.packetId());

    private final RunContext run;
    private @Nullable Connection connection;
    private @Nullable Connection lastAccepted;
    private long offlineUntil = NEVER;
    private boolean startsOver;
    private int window = 3;

    public Client(RunContext run, String id) {
        this.run = run;
        this.id = id;
        options = new Options(run.plan, id);
        sessions.add(new Session(run, this));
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
        filters.getLast().identifier =
                run.plan.chance(id + filter + " identifier", 60) ? 100 * filters.size() : 0;
        want(filters.getLast(), true);
        return this;
    }

    /** Subscribes to its only filter again, with another QoS and identifier. */
    public void resubscribe(QoS qos) {
        if (isServed() && session().subscriptions.periods.getLast().grantedAt != NEVER) {
            Filter former = filters.removeFirst();
            filters.add(new Filter(former.text, qos));
            filters.getFirst().identifier = former.identifier + 1;
            session().subscriptions.replace(former, filters.getFirst(), connection);
        }
    }

    public void want(Filter filter, boolean wanted) {
        filter.wanted = wanted;
        if (isConnected()) {
            session().subscriptions.request(filter, connection, true);
        }
    }

    public boolean canPublish() {
        return (isConnected() || connection != null && options.pipelines)
                && session().outbox.inFlight().size() < window;
    }

    public Published publish(Published message) {
        message.version = options.version;
        message.origin = connection.deadlines;
        drawProperties(message);
        message.source =
                message.qos == QoS.AT_MOST_ONCE
                        ? connection.toString()
                        : id + "/" + sessions.size();
        session().outbox.publish(message, connection);
        return message;
    }

    private void drawProperties(Published message) {
        if (options.version.hasProperties()
                && message.number % 3 == 0
                && (message.retain || message.matches("data/#"))) {
            message.addProperties();
        }
    }

    /** Makes the client acknowledge late, in batches or out of order, if the seed selects that. */
    public Client sometimesLate() {
        if (run.plan.has(Feature.LATE_ACKNOWLEDGEMENTS) && run.plan.chance(id + " is late", 60)) {
            options.acknowledging =
                    run.plan.pick(
                            id + " acknowledging",
                            Options.Acknowledging.LATE,
                            Options.Acknowledging.BATCHED,
                            Options.Acknowledging.UNORDERED);
            options.processingMillis = run.plan.pick(id + " lateness", 100, 1_500, 5_000);
        }
        return this;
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

    public void startOver() {
        startsOver = true;
    }

    public void disconnect(Connection.End how) {
        Connection ended = connection;
        if (ended != null) {
            connection = null;
            run.trace.add(ended, "ends:", how);

            ended.close(how);
            run.world.in(5 + run.world.upTo(options.reconnectMillisMax), this::connect);
        }
    }

    private void connect() {
        if (connection != null
                || run.now() < offlineUntil
                || !options.reconnects && !connections.isEmpty()) {
            return;
        }
        if (options.erratic) {
            options.receiveMaximum = run.any(List.of(1, 3, 20, 65_535));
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
                    run.newMessage(
                            options.willTopic, options.willQos, run.world.chance(50) ? 1_500 : 8);
            attempt.will.isWill = true;
            attempt.will.queuedFrom = attempt.deadlines::endedFrom;
            attempt.will.queuedBy =
                    () -> Math.min(attempt.deadlines.endedBy(), NEVER) + options.willMillis();
            attempt.will.retain = options.retainsWill;
            drawProperties(attempt.will);
            attempt.will.transmissions = 1;
        }
        run.trace.add(
                attempt,
                "connects to",
                node,
                options.version,
                attempt.cleanStart ? "with a clean start" : "to resume",
                attempt.will == null ? "" : attempt.will);
        attempt.request(
                options.connect(
                        id,
                        attempt.cleanStart,
                        run.plan.hasUsers() || options.user.equals(SimAuthService.USER),
                        attempt.will),
                0,
                null);
        if (options.pipelines) {
            resume(attempt, !attempt.cleanStart);
        }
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
            case Publish publish -> from.inbound.receive(publish);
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
            case Pubcomp ack -> session.outbox.completed(ack, from);
            case Pubrel release -> from.inbound.release(release.packetId());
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
        from.answer(0, connack.reason());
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
        from.useTopicAliases(
                Math.min(options.topicAliases, connack.properties().topicAliasMaximum()));
        if (lastAccepted != null && lastAccepted.end == Connection.End.TAKEOVER) {
            lastAccepted.probeFence();
        }
        lastAccepted = from;
        if (!options.pipelines) {
            resume(from, from.sessionPresent);
        }
        if (options.keepAliveSeconds > 0) {
            keepAlive(from);
        }
    }

    private void resume(Connection over, boolean sessionPresent) {
        if (!sessionPresent && !session().connections.isEmpty()) {
            sessions.add(new Session(run, this));
        }
        session().connections.add(over);
        session().subscriptions.connected(over, options.resubscribes);
        Runnable retransmission = session().outbox.retransmission(over);
        beforeRetransmitting.run();
        retransmission.run();
        onConnected.run();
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

    /** Sends the acknowledgement for a processor that deferred it. */
    public void finish(Connection from, int packetId, Packet last) {
        from.inbound.finish(packetId, last);
    }

    @Override
    public String toString() {
        return id;
    }
}
