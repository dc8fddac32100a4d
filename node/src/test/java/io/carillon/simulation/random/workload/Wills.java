package io.carillon.simulation.random.workload;

import static io.carillon.simulation.random.history.Timeline.NEVER;

import io.carillon.mqtt.packet.QoS;
import io.carillon.simulation.random.check.ConnectionCheck;
import io.carillon.simulation.random.check.DeliveryCheck;
import io.carillon.simulation.random.check.QueueModel;
import io.carillon.simulation.random.client.Client;
import io.carillon.simulation.random.client.Clients;
import io.carillon.simulation.random.client.Connection;
import io.carillon.simulation.random.history.Check;
import io.carillon.simulation.random.history.Findings;
import io.carillon.simulation.random.history.Inbox;
import io.carillon.simulation.random.history.Published;
import io.carillon.simulation.random.history.RareState;
import io.carillon.simulation.random.history.RunContext;

/** P7: a will is published once if its connection broke, and otherwise not at all. */
public final class Wills implements Workload {
    private static final long AFTERMATH_MILLIS = ConnectionCheck.AFTERMATH_MILLIS;

    private final RunContext run;
    private final Clients clients;
    private final Client observer;

    public Wills(RunContext run, Clients clients) {
        this.run = run;
        this.clients = clients;
        observer = clients.observer("wills").subscribe("data/will", QoS.EXACTLY_ONCE);
    }

    /** Also marks the wills that every other receiver must get. */
    @Override
    public void check(Findings findings) {
        for (Client client : clients.all()) {
            for (Connection connection : client.connections) {
                if (connection.will != null && connection.wasAccepted()) {
                    check(findings, client, connection);
                } else if (connection.will != null
                        && !connection.answered
                        && observer.session().inbox.has(connection.will)
                        && run.timeline.isCalm(
                                connection.openedAt - AFTERMATH_MILLIS,
                                connection.endedAt + AFTERMATH_MILLIS)) {
                    findings.report(
                            Check.ABANDONED_CONNECT,
                            connection.will,
                            "was published although",
                            connection,
                            "was never accepted");
                }
            }
        }
        DeliveryCheck.subscriber(run, findings, observer, QueueModel.LOSSLESS);
    }

    private void check(Findings findings, Client client, Connection connection) {
        Published will = connection.will;
        Inbox inbox = observer.session().inbox;
        long arrivedAt = inbox.has(will) ? inbox.of(will).getFirst().at : NEVER;
        long endedAt = connection.endedAt;
        if (!connection.impaired
                && run.timeline.afterCalm(arrivedAt, AFTERMATH_MILLIS)
                        < Math.min(endedAt, run.now())) {
            findings.report(
                    Check.P7_WILL, will, "was published while", connection, "stayed connected");
        }
        if (connection.end == null || connection.equals(client.connections.getLast())) {
            return;
        }
        Connection next = client.connections.get(connection.number + 1);
        long delay = client.options.willMillis();
        boolean undisturbed =
                !connection.impaired
                        && connection.end != Connection.End.BY_BROKER
                        && run.clockErrorMillis == 0
                        && run.timeline.isCalm(endedAt - AFTERMATH_MILLIS, endedAt + delay + 1_000);
        boolean graceful = connection.end == Connection.End.DISCONNECT;
        boolean resumedInTime = next.sessionPresent && next.acceptedAt + 100 < endedAt + delay;
        // A DISCONNECT waits behind held-back messages, and a takeover may come first.
        if (undisturbed
                && (graceful && !connection.wasHeldBack && next.openedAt > endedAt + 500
                        || resumedInTime)) {
            findings.reach(RareState.WILL_CANCELLED);
            if (arrivedAt != NEVER) {
                findings.report(
                        Check.P7_WILL,
                        will,
                        "was published although",
                        connection,
                        "or",
                        next,
                        "cancelled it");
            }
        } else if (undisturbed && arrivedAt + 100 < Math.min(endedAt + delay, next.openedAt)) {
            findings.report(
                    Check.P7_WILL, will, "of", connection, "was published before its delay");
        }
        long noticedAt =
                endedAt
                        + (connection.end == Connection.End.SILENCE
                                ? Connection.SILENCE_MILLIS
                                : 0);
        boolean due =
                delay == 0
                        || next.wasAccepted() && !next.sessionPresent
                        || undisturbed
                                && !connection.wasHeldBack
                                && run.timeline.afterCalm(noticedAt, delay + 2_500) < next.openedAt;
        if (!graceful && due || arrivedAt != NEVER) {
            will.acknowledgedAt = endedAt;
        }
    }
}
