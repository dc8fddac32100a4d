package io.carillon.simulation.random.check;

import static io.carillon.simulation.random.history.Timeline.NEVER;

import io.carillon.mqtt.packet.QoS;
import io.carillon.simulation.random.client.Client;
import io.carillon.simulation.random.client.Connection;
import io.carillon.simulation.random.client.Deadlines;
import io.carillon.simulation.random.client.Filter;
import io.carillon.simulation.random.client.Session;
import io.carillon.simulation.random.client.Subscriptions;
import io.carillon.simulation.random.history.Check;
import io.carillon.simulation.random.history.Degradation;
import io.carillon.simulation.random.history.Delivery;
import io.carillon.simulation.random.history.Excuse;
import io.carillon.simulation.random.history.Findings;
import io.carillon.simulation.random.history.Health;
import io.carillon.simulation.random.history.Inbox;
import io.carillon.simulation.random.history.Obligation;
import io.carillon.simulation.random.history.Published;
import io.carillon.simulation.random.history.RunContext;
import io.carillon.simulation.random.plan.Feature;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Checks that one session of an ordinary subscriber gets what it subscribed to, promptly and with
 * the requested options.
 */
record SubscriberCheck(
        RunContext run, Findings findings, Client client, Session session, QueueModel queue) {
    /** The tolerance for the delivery of a delayed message. */
    private static final long TIMER_MILLIS = 1_500;

    private static final long CONGESTED_BYTES = 128 << 10;

    void check() {
        Inbox inbox = session.inbox;
        Subscriptions subscriptions = session.subscriptions;
        DeliveryCheck check = new DeliveryCheck(run, findings, client.id, inbox);
        check.onlyRequested(subscriptions::allow);
        check.noDuplicates(client.options.isPersistent(), this::mayBeRedelivered);
        // A dropped message that its publisher retransmits arrives behind later ones.
        check.inOrder(
                message ->
                        message.transmissions == 1
                                ? !subscriptions.certain(message, message.routedBy()).isEmpty()
                                : subscriptions.owe(message) && !mayBeFull(message));
        check.noLoss(
                message ->
                        subscriptions.owe(message)
                                && (session.isConnected()
                                        || inbox.passed(message.routedBy()) != NEVER),
                queue,
                subscriptions::allow);
        inbox.all().stream().filter(each -> !each.corrects).forEach(this::checkOptions);
        inbox.all().forEach(this::checkNotOlder);
        for (Published message : run.messages) {
            if (!message.isWill
                    && !message.forbidden
                    && message.payloadBytes > 0
                    && message.rejectedAt == NEVER
                    && !subscriptions.certain(message, message.sentAt).isEmpty()) {
                if (message.mustArrive() && subscriptions.owe(message)) {
                    checkLatency(message);
                } else if (message.isImmediate()
                        && session.connectionAt(message.sentAt) instanceof Connection connection) {
                    checkQos0(message, connection);
                } else if (message.isImmediate()
                        && !message.qos.acknowledged()
                        && inbox.has(message)) {
                    checkOfflineQos0(message);
                }
            }
        }
    }

    private void checkLatency(Published message) {
        long queuedAt =
                message.isImmediate()
                        ? message.acknowledgedAt
                        : message.acknowledgedAt
                                + 1_000L * message.delaySeconds
                                + TIMER_MILLIS
                                + 2 * run.clockErrorMillis;
        if (!session.hadTime(queuedAt)) {
            return;
        }
        long deadline = session.deliveredBy(queuedAt);
        if (deadline != NEVER && run.mayHaveExpired(message, deadline)) {
            return;
        }
        findings.owe(Obligation.PROMPT_DELIVERY)
                .unless(
                        deadline == NEVER
                                || ConnectionCheck.isPostponed(
                                        queuedAt,
                                        run.health
                                                .failover()
                                                .afterCalm(queuedAt, Deadlines.DELIVERY_MILLIS)),
                        Excuse.POSTPONED)

                // Each new leader restarts the timer of delayed messages.
                .unless(
                        !message.isImmediate()
                                && !run.health.wereAllShardsSteady(message.sentAt, deadline),
                        Excuse.LEADER_CHANGE)
                .unless(mayBeFull(message), Excuse.FULL_QUEUE)
                .degradesIf(
                        run.faultPeriods.coverDelay(deadline, session.inbox.arrivalOf(message)),
                        Degradation.LATE_DELIVERY)
                .require(
                        session.inbox.arrivalOf(message) <= deadline,
                        client,
                        "did not get",
                        message,
                        "by",
                        deadline);
        if (message.unmatched
                && message.transmissions == 1
                && session.inbox.has(message)
                && run.health.failover().isCalm(message.sentAt, queuedAt)
                && run.health.wereAllShardsSteady(message.sentAt, queuedAt)) {
            findings.report(
                    Check.PROTOCOL,
                    client,
                    "got",
                    message,
                    "although its publisher was told of no subscriber");
        }
    }

    /**
     * A QoS 0 message may be lost only by a fault of the two clients' nodes or of the session's
     * shard.
     */
    private void checkQos0(Published message, Connection connection) {
        long sentAt = message.sentAt;
        long nominal = sentAt + 2 * Deadlines.DELIVERY_MILLIS;
        long acceptedBy = message.acceptedBy();
        if (message.origin == null
                || nominal > connection.observedUntil()
                || run.mayHaveExpired(message, nominal)
                || (message.qos.acknowledged()
                        ? !message.isAcknowledged()
                        : !message.origin.isDependable(sentAt))
                || session.subscriptions.certain(message, acceptedBy).isEmpty()) {
            return;
        }
        // A QoS 0 message does not wait for acknowledgements, unless it joins the queue.
        long direct = connection.deadlines.after(acceptedBy, Deadlines.DELIVERY_MILLIS / 2);
        long deadline =
                run.settings.pacesByAcknowledgements()
                                || (session.inbox.arrivalOf(message) > direct
                                        && (followsLateArrival(message)
                                                || followsRetransmissions(message, connection)
                                                || followsReloadedBacklog(message, connection)
                                                || followsMissing(message, connection)))
                        ? connection.deadlines.deliveredBy(acceptedBy)
                        : direct;

        long until = Math.min(deadline == NEVER ? nominal : deadline, connection.observedUntil());
        findings.owe(Obligation.QOS0_DELIVERY)
                .unless(
                        !run.health.lossy(message.origin.node()).isCalm(sentAt, until)
                                || !run.health.lossy(connection.node).isCalm(sentAt, until),
                        Excuse.NODE_FAULT)
                .unless(
                        client.options.isPersistent()
                                && !run.health
                                        .shardOf(client.id)
                                        .isCalm(reattachingSince(sentAt), until),
                        Excuse.LEADER_CHANGE)
                .unless(
                        deadline >= connection.observedUntil()
                                || run.mayHaveExpired(message, deadline),
                        Excuse.POSTPONED)
                .unless(mayBeFull(message), Excuse.FULL_QUEUE)
                // A full protected queue can reject only messages of QoS 1 and 2.
                .unless(
                        client.options.user.equals("protected") && run.mayMeetFullQueue(message),
                        Excuse.FULL_QUEUE)
                .unless(mayBeCongested(connection, sentAt), Excuse.CLIENT_LINK)
                .degradesIf(
                        run.faultPeriods.coverDelay(deadline, session.inbox.arrivalOf(message)),
                        Degradation.LATE_DELIVERY)
                // The loss of a retained message leaves the subscriber with a wrong value.
                .degradesIf(
                        !session.inbox.has(message)
                                && !message.retain
                                && (run.faultPeriods.touch(sentAt, until)
                                        || followsHeldWrite(message)),
                        Degradation.QOS0_LOST)
                .require(
                        session.inbox.arrivalOf(message) <= deadline,
                        connection,
                        "did not get",
                        message,
                        "by",
                        deadline);
    }

    /**
     * Whether the shard changed its leader while a route template held a write of the publisher's
     * node. The new leader accepts nothing from that node until it has responded to the write.
     */
    private boolean followsHeldWrite(Published message) {
        return client.options.isPersistent()
                && run.plan.has(Feature.OWN_FILTERS)
                && run.messages.stream()
                        .filter(write -> write.retain && RetainedCheck.wasHeldByPromise(write))
                        .filter(write -> message.sentAt <= write.acknowledgedAt)
                        .filter(write -> write.sentAt < message.sentAt)
                        .filter(write -> isFromSameNode(write, message))
                        .anyMatch(
                                write ->
                                        !run.health
                                                .shardOf(client.id)
                                                .isCalm(write.sentAt, message.sentAt));
    }

    private static boolean isFromSameNode(Published one, Published other) {
        return one.origin != null
                && other.origin != null
                && one.origin.node().equals(other.origin.node());
    }

    /** The earliest start of a reattachment; a slow node follows a leader change late. */
    private long reattachingSince(long at) {
        return run.health.failover().isCalm(at, at) ? at : at - Deadlines.DELIVERY_MILLIS;
    }

    private static boolean blocks(Published earlier, QoS qos, Published message) {
        return earlier.isWill || !qos.acknowledged() || (message.retain && earlier.retain);
    }

    /** Whether this message waited behind a late one that it must not overtake. */
    private boolean followsLateArrival(Published message) {
        return session.inbox.all().stream()
                .takeWhile(each -> !each.message.equals(message))
                .anyMatch(
                        each ->
                                each.at > message.sentAt
                                        && each.message.sentAt <= message.acceptedBy()
                                        && blocks(each.message, each.qos, message));
    }

    /**
     * Whether this message waited behind one that an earlier connection already received, which
     * stays queued until the retransmissions reach it.
     */
    private boolean followsRetransmissions(Published message, Connection connection) {
        return session.inbox.all().stream()
                .filter(each -> each.connection < connection.number)
                .dropWhile(each -> !isAcknowledgedAfter(each.message, message.sentAt))
                .anyMatch(each -> blocks(each.message, each.qos, message));
    }

    private boolean isAcknowledgedAfter(Published message, long millis) {
        return session.inbox.of(message).stream()
                .anyMatch(copy -> copy.acknowledgedAt > millis && copy.acknowledgedAt != NEVER);
    }

    /**
     * Whether this message waited behind a whole backlog, because a new leader doesn't know where
     * in it the message is that must not be overtaken.
     */
    private boolean followsReloadedBacklog(Published message, Connection connection) {
        List<Delivery> backlog =
                session.inbox.all().stream()
                        .takeWhile(each -> !each.message.equals(message))
                        .filter(each -> each.connection == connection.number)
                        .filter(
                                each ->
                                        !run.health
                                                .shardOf(client.id)
                                                .isCalm(each.message.sentAt, message.sentAt))
                        .toList();
        return backlog.stream().anyMatch(each -> blocks(each.message, each.qos, message))
                && backlog.stream().anyMatch(each -> each.at > message.sentAt);
    }

    /**
     * Whether this message waited behind one that never left the backlog, or that is empty and so
     * has no number.
     */
    private boolean followsMissing(Published message, Connection connection) {
        return run.messages.stream()
                .filter(each -> each.number < message.number && !session.inbox.has(each))
                .filter(each -> each.queuedFrom.getAsLong() <= message.acceptedBy())
                .filter(
                        each ->
                                session.subscriptions.possible(each, message.sentAt).stream()
                                        .anyMatch(
                                                filter ->
                                                        blocks(
                                                                each,
                                                                each.qos.min(filter.qos),
                                                                message)))
                .map(each -> Math.min(each.queuedBy.getAsLong(), message.sentAt))
                .anyMatch(at -> connection.deadlines.deliveredBy(at) > message.sentAt);
    }

    /**
     * A new subscription gets nothing that was routed before it, such as a former session's queue.
     */
    private void checkNotOlder(Delivery delivery) {
        Published message = delivery.message;
        if (!delivery.retained
                && !message.retain
                && message.transmissions == 1
                && message.routedBy() != NEVER
                && session.subscriptions
                        .possible(
                                message,
                                run.health
                                        .failover()
                                        .afterCalm(message.routedBy(), Deadlines.DELIVERY_MILLIS))
                        .isEmpty()
                && run.health.wereAllShardsSteady(message.sentAt, delivery.at)) {
            findings.report(
                    Check.P3_SUBSCRIPTION, client, "got", message, "from before its subscription");
        }
    }

    /**
     * A QoS 0 message is kept for an offline client only with {@code mqtt.queue.qos0WhileOffline}.
     * A retained one may also follow a will of its topic.
     */
    private void checkOfflineQos0(Published message) {
        long routedBy = message.acceptedBy() + Deadlines.DELIVERY_MILLIS;
        if (run.timeline.isCalm(message.sentAt - Health.AFTERMATH_MILLIS, routedBy)
                && client.connections.stream()
                        .allMatch(
                                each ->
                                        each.openedAt > routedBy
                                                || each.deadlines.endedBy() < message.sentAt)
                && !run.settings.has("mqtt.queue.qos0WhileOffline")
                && !followsWill(message)) {
            findings.report(Check.P8_BOUNDS, client, "was offline, but got", message);
        }
    }

    private boolean followsWill(Published message) {
        return message.retain
                && session.inbox.all().stream()
                        .map(each -> each.message)
                        .takeWhile(each -> !each.equals(message))
                        .anyMatch(
                                each ->
                                        each.isWill
                                                && each.retain
                                                && each.topic.equals(message.topic));
    }

    private void checkOptions(Delivery delivery) {
        Published message = delivery.message;
        List<Filter> possible = session.subscriptions.possible(message, delivery.at);
        List<Filter> certain =
                delivery.retained ? List.of() : session.subscriptions.certain(message, delivery.at);
        List<Integer> identifiers =
                IntStream.of(delivery.packet.subscriptionIdentifiers()).boxed().toList();
        int qos = delivery.qos.level();
        findings.owe(Obligation.SUBSCRIPTION_OPTIONS)
                .require(
                        possible.stream()
                                        .anyMatch(
                                                each ->
                                                        qos
                                                                == Math.min(
                                                                        each.qos.level(),
                                                                        message.qos.level()))
                                && certain.stream()
                                        .allMatch(
                                                each ->
                                                        qos
                                                                >= Math.min(
                                                                        each.qos.level(),
                                                                        message.qos.level()))
                                && identifiersOf(possible).containsAll(identifiers)
                                && identifiers.containsAll(
                                        identifiersOf(
                                                possible.stream().distinct().count() == 1
                                                        ? possible
                                                        : certain))
                                && possible.stream()
                                        .allMatch(
                                                each ->
                                                        !each.retainAsPublished
                                                                || delivery.packet.retain()
                                                                        == message.retain),
                        client,
                        "got",
                        message,
                        "at QoS",
                        qos,
                        "with the identifiers",
                        identifiers,
                        "and retain",
                        delivery.packet.retain());
    }

    private List<Integer> identifiersOf(List<Filter> filters) {
        return filters.stream()
                .map(each -> each.identifier)
                .filter(each -> each > 0 && client.options.version.hasProperties())
                .toList();
    }

    /** Whether the PUBACK may have been lost with the connection or the shard's leader. */
    private boolean mayBeRedelivered(Delivery delivery) {
        long handledBy =
                client.connections
                        .get(delivery.connection)
                        .deadlines
                        .handledBy(delivery.acknowledgedAt);
        return handledBy == NEVER
                || !run.health
                        .shardOf(client.id)
                        .isCalm(delivery.acknowledgedAt, handledBy + Deadlines.DELIVERY_MILLIS);
    }

    /** Whether the backlog may exceed {@code mqtt.outbound.maxBytes}, which drops QoS 0. */
    private boolean mayBeCongested(Connection connection, long at) {
        long since =
                connection.link.disturbedSince(at)
                        - (run.settings.pacesByAcknowledgements() ? Deadlines.DELIVERY_MILLIS : 0);
        return since < at
                && run.messages.stream()
                                .filter(each -> each.sentAt >= since && each.sentAt <= at)
                                .filter(session.subscriptions::allow)
                                .mapToLong(Published::bytesMax)
                                .sum()
                        > CONGESTED_BYTES;
    }

    private boolean mayBeFull(Published message) {
        return queue.mayHaveBeenFull(run, message, session.inbox, session.subscriptions::allow);
    }
}
