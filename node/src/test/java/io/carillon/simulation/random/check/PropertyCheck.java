package io.carillon.simulation.random.check;

import io.carillon.mqtt.packet.Message;
import io.carillon.simulation.random.client.Client;
import io.carillon.simulation.random.client.Connection;
import io.carillon.simulation.random.history.Check;
import io.carillon.simulation.random.history.Degradation;
import io.carillon.simulation.random.history.Delivery;
import io.carillon.simulation.random.history.Excuse;
import io.carillon.simulation.random.history.Findings;
import io.carillon.simulation.random.history.Obligation;
import io.carillon.simulation.random.history.Published;
import io.carillon.simulation.random.history.RunContext;
import io.carillon.simulation.random.history.Timeline;

/**
 * Checks that an MQTT 5.0 client gets each message's properties unchanged, and its remaining
 * expiry.
 */
public record PropertyCheck(RunContext run, Findings findings, Client client) {
    /** A tolerance, because the expiry interval has whole seconds. */
    private static final long ROUNDING_MILLIS = 1_300;

    public void check() {
        if (client.options.version.hasProperties()) {
            client.sessions.forEach(session -> session.inbox.all().forEach(this::check));
        }
    }

    private void check(Delivery delivery) {
        Published sent = delivery.message;
        Message got = delivery.packet.message();
        Connection connection = client.connections.get(delivery.connection);
        boolean expires = got.expiresAtMillis() != Message.NEVER;
        findings.owe(Obligation.PROPERTIES)
                .require(
                        got.properties()
                                        .without(PropertyCheck::isAddedByBroker)
                                        .equals(sent.properties)
                                && (expires
                                        ? sent.expirySeconds > 0
                                        : sent.expirySeconds == 0 || sent.wasDeadLetter)
                                && (sent.retain || !delivery.packet.retain()),
                        connection,
                        "got",
                        sent,
                        "with other properties or flags");
        checkProvenance(connection, sent, got);
        if (expires && sent.isImmediate()) {
            long expiresAt = got.expiresAtMillis() - run.world.clock().millis() + run.now();
            long interval = 1_000L * sent.expirySeconds;
            long slack = ROUNDING_MILLIS + 2 * run.health.clockError(delivery.at);
            long latest =
                    Math.max(Math.min(sent.acceptedBy(), delivery.at) + interval, delivery.at);
            long paused =
                    connection.node.pauseThatEnded(delivery.at - Timeline.SLOT_MILLIS, delivery.at);
            findings.owe(Obligation.MESSAGE_EXPIRY)
                    .unless(!connection.link.isCalm(delivery.at, delivery.at), Excuse.CLIENT_LINK)
                    // The interval was encoded before the packet waited for this slow client.
                    .unless(
                            run.settings.pacesByAcknowledgements()
                                    && client.options.processingMillis > 0,
                            Excuse.CLIENT_LINK)
                    .unless(sent.transmissions > 1, Excuse.RACE)
                    .degradesIf(
                            expiresAt > latest && expiresAt < latest + slack + paused,
                            Degradation.LATE_EXPIRY)
                    .require(
                            expiresAt > sent.sentAt + interval - slack
                                    && expiresAt < latest + slack,
                            connection,
                            "got",
                            sent,
                            "with an expiry at",
                            expiresAt,
                            "instead of",
                            sent.sentAt + interval);
        }
    }

    private void checkProvenance(Connection connection, Published sent, Message got) {
        String author = got.properties().find("carillon-client-id");
        boolean stamped =
                run.settings.get("provenance.filters") instanceof String filter
                        && sent.matches(filter);
        if (author != null && sent.origin != null && !sent.isFrom(author)
                || stamped && (author == null || got.properties().find("carillon-time") == null)) {
            findings.report(
                    Check.PROPERTIES,
                    connection,
                    "got",
                    sent,
                    "with wrong provenance; its author is",
                    author);
        }
    }

    private static boolean isAddedByBroker(String name) {
        return name.startsWith("carillon-")
                || name.startsWith("stream-")
                || name.equals("delivery-count");
    }
}
