package io.carillon.simulation.random.workload;

import static io.carillon.simulation.random.history.Timeline.NEVER;

import io.carillon.mqtt.packet.QoS;
import io.carillon.simulation.random.check.DeliveryCheck;
import io.carillon.simulation.random.check.QueueModel;
import io.carillon.simulation.random.client.Client;
import io.carillon.simulation.random.client.Clients;
import io.carillon.simulation.random.client.Connection;
import io.carillon.simulation.random.client.Connection.End;
import io.carillon.simulation.random.client.Deadlines;
import io.carillon.simulation.random.client.Session;
import io.carillon.simulation.random.client.Subscriptions.Period;
import io.carillon.simulation.random.history.Degradation;
import io.carillon.simulation.random.history.Excuse;
import io.carillon.simulation.random.history.Findings;
import io.carillon.simulation.random.history.Obligation;
import io.carillon.simulation.random.history.Published;
import io.carillon.simulation.random.history.RunContext;
import io.carillon.simulation.random.plan.Feature;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Sensors send CONNECT, PUBLISH and DISCONNECT at once. A caller sends each request right after the
 * SUBSCRIBE for its reply, and a service replies from within its handler.
 */
public final class Pipelining implements Workload {
    private record Call(Connection connection, Session session, Period period, Published request) {}

    private final RunContext run;
    private final Clients clients;
    private final Client collector;
    private final Client caller;
    private final Map<Published, Connection> readings = new LinkedHashMap<>();
    private final List<Call> calls = new ArrayList<>();
    private final Map<Published, Published> replies = new IdentityHashMap<>();

    public Pipelining(RunContext run, Clients clients) {
        this.run = run;
        this.clients = clients;
        collector = clients.observer("collector").subscribe("readings", QoS.EXACTLY_ONCE);
        caller = clients.either("caller");
        caller.subscribe("rpc/reply", QoS.AT_LEAST_ONCE);
        Client service = clients.clean("service").subscribe("rpc/request", QoS.AT_LEAST_ONCE);
        service.onMessage =
                publish -> {
                    if (service.canPublish()) {
                        replies.put(
                                run.identify(publish.message()),
                                service.publish(run.newMessage("rpc/reply", QoS.AT_LEAST_ONCE, 8)));
                    }
                };
    }

    @Override
    public void start() {
        run.repeat(1_000, this::call);
        for (int i = 0; i < 2; i++) {
            Client sensor = clients.visitor("sensor" + i);
            sensor.options.pipelines = true;
            run.repeat(2_000, () -> report(sensor));
        }
    }

    private void report(Client sensor) {
        sensor.goOnline();
        QoS qos = QoS.of(run.world.upTo(3));
        for (int i = run.world.upTo(2); i >= 0; i--) {
            readings.put(sensor.publish(run.newMessage("readings", qos, 8)), sensor.connection());
        }
        sensor.goOffline(End.DISCONNECT, NEVER);
    }

    private void call() {
        if (caller.isServed()) {
            List<Period> periods = caller.session().subscriptions.periods;
            boolean idle = periods.isEmpty() || periods.getLast().endedAt != NEVER;
            caller.want(caller.filters.getFirst(), idle);
            if (idle) {
                calls.add(
                        new Call(
                                caller.connection(),
                                caller.session(),
                                periods.getLast(),
                                caller.publish(
                                        run.newMessage(
                                                "rpc/request", QoS.of(run.world.upTo(2)), 8))));
            }
        }
    }

    @Override
    public void check(Findings findings) {
        long connectTimeout = run.settings.has("mqtt.connectTimeout") ? 3_000 : 10_000;
        readings.forEach(
                (reading, connection) -> {
                    long until =
                            connection.deadlines.after(reading.sentAt, Deadlines.DELIVERY_MILLIS);
                    findings.owe(Obligation.PIPELINED_DELIVERY)
                            .unless(
                                    !run.health
                                            .failed(connection.node)
                                            .isCalm(reading.sentAt, until),
                                    Excuse.NODE_FAULT)
                            // The message was never acknowledged, and its sender has gone.
                            .unless(
                                    !run.health
                                            .unready(connection.node)
                                            .isCalm(reading.sentAt, until),
                                    Excuse.NODE_FAULT)
                            .unless(until > reading.sentAt + connectTimeout, Excuse.POSTPONED)
                            .unless(
                                    !reading.qos.acknowledged()
                                            && (!run.health
                                                            .shardOf(collector.id)
                                                            .isCalm(reading.sentAt, until)
                                                    || !run.health
                                                            .lossy(connection.node)
                                                            .isCalm(reading.sentAt, until)
                                                    || !isCollecting(reading.sentAt, until)),
                                    Excuse.LEADER_CHANGE)
                            // QoS 0 is dropped rather than delivered behind the next connection's
                            // messages.
                            .unless(
                                    !reading.qos.acknowledged()
                                            && run.plan.nodes() > 1
                                            && connection.deadlines.nextAttemptAt()
                                                    < connection.deadlines.after(
                                                            reading.sentAt, 100),
                                    Excuse.RACE)
                            // Another connection of the same client replaced this one before the
                            // message had arrived.
                            .unless(
                                    connection.wasClosedAheadOfData && hasRival(connection),
                                    Excuse.RACE)
                            // A takeover discards what a paused publisher has sent.
                            .unless(
                                    run.plan.has(Feature.BACKPRESSURE) && hasRival(connection),
                                    Excuse.RACE)
                            .degradesIf(
                                    !reading.isAcknowledged()
                                            && run.faultPeriods.touch(reading.sentAt, until),
                                    Degradation.UNACKNOWLEDGED_LOST)
                            .require(
                                    collector.session().inbox.has(reading),
                                    reading,
                                    "of",
                                    connection,
                                    "was lost");
                });
        for (Call call : calls) {
            if (replies.get(call.request) instanceof Published reply
                    && reply.acknowledgedAt < call.period.cancelledAt
                    && call.connection.deadlines.hadTime(reply.acknowledgedAt)) {
                findings.owe(Obligation.PIPELINED_DELIVERY)
                        .unless(
                                call.connection.deadlines.deliveredBy(reply.acknowledgedAt)
                                        == NEVER,
                                Excuse.POSTPONED)
                        .unless(
                                call.period.subscribes.getFirst().reason.isError(),
                                Excuse.NODE_FAULT)
                        .require(
                                call.session.inbox.has(reply),
                                call.connection,
                                "missed the reply",
                                reply,
                                "to",
                                call.request);
            }
        }
        DeliveryCheck.subscriber(run, findings, collector, QueueModel.LOSSLESS);
        DeliveryCheck.subscriber(run, findings, caller, QueueModel.LOSSLESS);
    }

    /** Whether the client opened another connection so close in time that either may be first. */
    private boolean hasRival(Connection connection) {
        return readings.values().stream()
                .anyMatch(
                        other ->
                                !other.equals(connection)
                                        && other.deadlines
                                                .clientId()
                                                .equals(connection.deadlines.clientId())
                                        && Math.abs(other.openedAt - connection.openedAt) < 100);
    }

    private boolean isCollecting(long from, long to) {
        return collector.session().connectionAt(from) instanceof Connection connection
                && run.health.lossy(connection.node).isCalm(from, to);
    }
}
