package io.carillon.simulation.random.workload;

import static io.carillon.simulation.random.history.Timeline.NEVER;

import io.carillon.mqtt.packet.QoS;
import io.carillon.simulation.random.client.Client;
import io.carillon.simulation.random.client.Clients;
import io.carillon.simulation.random.client.Connection;
import io.carillon.simulation.random.client.Session;
import io.carillon.simulation.random.client.Subscriptions;
import io.carillon.simulation.random.history.Check;
import io.carillon.simulation.random.history.Delivery;
import io.carillon.simulation.random.history.Findings;
import io.carillon.simulation.random.history.Published;
import io.carillon.simulation.random.history.RunContext;
import io.carillon.simulation.random.plan.Feature;
import io.carillon.simulation.world.SimNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** P6: every subscription, on any node, gets the latest retained message of each topic. */
public final class Retained implements Workload {
    private static final List<String> TOPICS =
            IntStream.range(0, 12).mapToObj(i -> "data/state/" + i).toList();

    private final RunContext run;
    private final Clients clients;
    private final Client writer;
    private final List<Client> readers = new ArrayList<>();
    private final List<Client> witnesses = new ArrayList<>();
    private final List<Published> written = new ArrayList<>();

    public Retained(RunContext run, Clients clients) {
        this.run = run;
        this.clients = clients;
        writer =
                run.plan.chance("clean writer", 30)
                        ? clients.clean("writer")
                        : clients.persistent("writer");
        readers.add(clients.clean("reader1").subscribe(drawFilter("reader1"), QoS.AT_LEAST_ONCE));
        readers.add(
                clients.persistent("reader2")
                        .subscribe(drawFilter("reader2"), Workload.drawQos(run.plan, "reader2")));
        if (run.plan.has(Feature.OWN_FILTERS)) {
            Client owner =
                    run.plan.chance("clean owner", 60)
                            ? clients.clean("state")
                            : clients.persistent("state");
            readers.add(
                    owner.options.isPersistent() ? 1 : 0,
                    owner.subscribe("data/state/#", QoS.AT_LEAST_ONCE));
        }
    }

    private String drawFilter(String reader) {
        return run.plan.pick(reader + " filter", "data/state/#", "+/state/+", "data/state/1");
    }

    @Override
    public void start() {
        Runnable update =
                () -> {
                    // It moves on, so that no later write hides a wrong value.
                    String topic = TOPICS.get((int) (run.now() / 6_000 % TOPICS.size()));
                    for (int i = run.world.upTo(3); i >= 0 && writer.canPublish(); i--) {
                        write(topic, run.world.chance(15) ? 0 : 4 + run.world.upTo(100));
                    }
                };
        run.repeat(run.plan.pick("retain interval", 700, 3_000), update);
        run.bursts.add(update);
        // Like a device that reports its state on each connect.
        writer.onConnected =
                () -> {
                    if (run.active && !written.isEmpty() && writer.canPublish()) {
                        write(written.getLast().topic, 8);
                    }
                };
        run.repeat(
                1_000,
                () -> {
                    Connection connection = writer.connection();
                    if (writer.isConnected() && !writer.isServed() && !connection.node.isReady()) {
                        writer.goOffline(Connection.End.TAKEOVER, 0);
                    }
                });
        Client poller = readers.getFirst();
        run.repeat(
                2_000,
                () -> {
                    if (poller.isServed()) {
                        poller.goOffline(Connection.End.DISCONNECT, 20);
                    }
                });
        readers.forEach(
                reader ->
                        run.repeat(
                                2_500,
                                () ->
                                        reader.want(
                                                reader.filters.getFirst(), run.world.chance(60))));
    }

    private Published write(String topic, int bytes) {
        Published message = run.newMessage(topic, QoS.of(1 + run.world.upTo(2)), bytes);
        message.retain = true;
        written.add(message);
        return writer.publish(message);
    }

    @Override
    public void finish() {
        run.world.pass(3_000);
        for (SimNode node : run.nodes) {
            Client witness =
                    clients.clean("witness" + node.number())
                            .subscribe("data/state/+", QoS.AT_LEAST_ONCE);
            witness.options.node = () -> node;
            witness.goOnline();
            witnesses.add(witness);
        }
        readers.addAll(witnesses);
    }

    @Override
    public void check(Findings findings) {
        for (Client reader : readers) {
            for (Session session : reader.sessions) {
                session.subscriptions.periods.forEach(
                        period -> checkReplay(findings, reader, session, period));
            }
        }
        for (String topic : TOPICS) {
            List<Optional<Published>> values =
                    witnesses.stream()
                            .map(
                                    witness ->
                                            witness.session().inbox.all().stream()
                                                    .map(each -> each.message)
                                                    .filter(each -> each.topic.equals(topic))
                                                    .reduce((_, last) -> last))
                            .distinct()
                            .toList();
            if (values.size() > 1) {
                findings.report(Check.P6_RETAINED, "nodes disagree:", values);
            }
        }
    }

    private void checkReplay(
            Findings findings, Client reader, Session session, Subscriptions.Period period) {
        boolean hadTime =
                period.cancelledAt == NEVER && session.isConnected()
                        || session.connections.stream()
                                .anyMatch(
                                        each ->
                                                !each.impaired
                                                        && run.timeline.afterCalm(
                                                                        Math.max(
                                                                                period.grantedAt,
                                                                                each.acceptedAt),
                                                                        5_000)
                                                                < Math.min(
                                                                        each.endedAt,
                                                                        period.cancelledAt));
        boolean resumes =
                !reader.options.isPersistent() || period.requestedAt >= run.fullGuaranteesFrom;
        for (String topic : TOPICS) {
            if (!Published.matches(period.filter.topics, topic)) {
                continue;
            }
            List<Published> stored =
                    written.stream()
                            .filter(
                                    each ->
                                            each.topic.equals(topic)
                                                    && each.acknowledgedAt < period.requestedAt)
                            .toList();
            Predicate<Published> isCurrent =
                    message ->
                            message.topic.equals(topic)
                                    && stored.stream().noneMatch(other -> replaces(other, message));
            List<Delivery> got =
                    session.inbox.all().stream()
                            .filter(
                                    each ->
                                            each.at >= period.requestedAt
                                                    && each.message.topic.equals(topic))
                            .toList();
            // A later period may still get what an earlier one queued.
            if (period.equals(session.subscriptions.periods.getFirst())) {
                got.stream()
                        .filter(each -> each.retained && !isCurrent.test(each.message))
                        .forEach(
                                each ->
                                        findings.report(
                                                Check.P6_RETAINED,
                                                reader,
                                                "got",
                                                each.message,
                                                "instead of",
                                                stored.getLast()));
            }
            boolean mayBeCleared =
                    written.stream()
                            .anyMatch(
                                    each ->
                                            each.payloadBytes == 0
                                                    && each.sentAt <= period.endedAt
                                                    && isCurrent.test(each));
            if (hadTime
                    && resumes
                    && !stored.isEmpty()
                    && !mayBeCleared
                    && got.stream().noneMatch(each -> isCurrent.test(each.message))) {
                findings.report(
                        Check.P6_RETAINED,
                        reader,
                        "subscribed at",
                        period.requestedAt,
                        "and did not get",
                        stored.getLast());
            }
        }
    }

    /** Messages of different QoS that are in flight together have no order. */
    private static boolean replaces(Published newer, Published older) {
        return newer.number > older.number
                && (newer.qos == older.qos && newer.source.equals(older.source)
                        || older.acknowledgedAt < newer.sentAt);
    }

    @Override
    public void cleanUp() {
        for (String topic : TOPICS) {
            if (run.world.passUntil(30_000, writer::canPublish)) {
                run.world.passUntil(30_000, write(topic, 0)::isAcknowledged);
            }
        }
    }
}
