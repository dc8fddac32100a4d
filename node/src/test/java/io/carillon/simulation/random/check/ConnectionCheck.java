package io.carillon.simulation.random.check;

import io.carillon.mqtt.packet.ReasonCode;
import io.carillon.simulation.random.client.Client;
import io.carillon.simulation.random.client.Connection;
import io.carillon.simulation.random.client.Options;
import io.carillon.simulation.random.history.Check;
import io.carillon.simulation.random.history.Findings;
import io.carillon.simulation.random.history.RunContext;
import java.util.List;

/** Sessions last as long as requested, and the broker ends no connection without a cause. */
public final class ConnectionCheck {
    /** How long after a fault a client may still feel it. */
    public static final long AFTERMATH_MILLIS = 6_000;

    private ConnectionCheck() {}

    public static void check(RunContext run, Findings findings, Client client) {
        Connection accepted = null;
        for (Connection connection : client.connections) {
            checkEnd(run, findings, client, connection);
            if (connection.wasAccepted()) {
                if (accepted != null) {
                    checkSession(run, findings, client.options, accepted, connection);
                    if (accepted.socket.isOpenAtServer()) {
                        findings.report(
                                Check.P2_ONE_CONNECTION,
                                accepted,
                                "is still open after",
                                connection);
                    }
                }
                accepted = connection;
            }
        }
    }

    private static void checkSession(
            RunContext run,
            Findings findings,
            Options options,
            Connection former,
            Connection next) {
        long expiryMillis = 1_000L * options.expirySeconds;
        if (next.sessionPresent) {
            long noticedAt = former.endedAt + Connection.SILENCE_MILLIS;
            boolean expired =
                    options.losesSessions
                            && run.clockErrorMillis == 0
                            && !former.impaired
                            && run.timeline.isCalm(
                                    former.endedAt - AFTERMATH_MILLIS, next.acceptedAt)
                            && next.openedAt > noticedAt + expiryMillis;
            if (next.cleanStart || expired) {
                findings.report(
                        Check.P1_SESSION, next, "resumed the session of", former, "after its end");
            }
        } else if (!next.cleanStart
                && (!options.losesSessions
                        || !former.impaired
                                && next.acceptedAt + run.clockErrorMillis + 200
                                        < former.endedAt + expiryMillis
                                && run.timeline.isCalm(
                                        former.endedAt - AFTERMATH_MILLIS, former.endedAt))) {
            findings.report(Check.P1_SESSION, next, "did not find the session of", former);
        }
    }

    private static void checkEnd(
            RunContext run, Findings findings, Client client, Connection connection) {
        List<Connection> abandoned =
                client.connections.subList(0, connection.number).stream()
                        .filter(other -> !other.wasAccepted() && other.reason == null)
                        .toList();
        if (connection.reason == ReasonCode.SESSION_TAKEN_OVER
                && connection.probed
                && areDetectable(abandoned, connection)) {
            findings.report(
                    Check.ABANDONED_CONNECT,
                    connection,
                    "was taken over by an earlier attempt at",
                    connection.endedAt);
            return;
        }
        if (connection.end != Connection.End.BY_BROKER && connection.end != Connection.End.TIMEOUT
                || connection.impaired
                || client.options.mayBeDisconnected
                || connection.wasAccepted()
                        && connection.wasHeldBack
                        && connection.end == Connection.End.BY_BROKER
                        && run.settings.rejectsByClosing(client.options.version)
                || !run.timeline.isCalm(
                        connection.endedAt
                                - AFTERMATH_MILLIS
                                - (connection.end == Connection.End.TIMEOUT
                                        ? 1_000L * client.options.keepAliveSeconds
                                        : 0),
                        connection.endedAt)) {
            return;
        }
        List<Connection> recent =
                abandoned.stream()
                        .filter(other -> other.endedAt > connection.endedAt - AFTERMATH_MILLIS)
                        .toList();
        if (!areDetectable(recent, connection)) {
            return;
        }
        findings.report(
                recent.isEmpty() ? Check.ISOLATION : Check.ABANDONED_CONNECT,
                connection,
                "ended without a fault or limit at",
                connection.endedAt,
                connection.end,
                connection.reason);
    }

    /** No broker can know that a client has gone while its FIN is still in the network. */
    private static boolean areDetectable(List<Connection> abandoned, Connection next) {
        return abandoned.stream()
                .allMatch(each -> next.probed && each.socket.endedBefore(next.socket));
    }
}
