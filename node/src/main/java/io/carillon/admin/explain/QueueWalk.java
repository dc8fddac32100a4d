package io.carillon.admin.explain;

import static io.carillon.admin.explain.Steps.Check.CONNECTION;
import static io.carillon.admin.explain.Steps.Check.EXPIRY;
import static io.carillon.admin.explain.Steps.Check.IN_FLIGHT;
import static io.carillon.admin.explain.Steps.Check.QUEUE;

import io.carillon.mqtt.packet.QoS;
import io.carillon.record.QueueGap;
import io.carillon.shard.api.SessionState;
import io.carillon.shard.api.SinkSession;
import io.carillon.shard.state.DurableSubscriber;
import java.time.Instant;

/**
 * Explains a message's way out of a session: through its queue and in-flight window to the client.
 */
final class QueueWalk {
    private static final String RAISE_QUEUE =
            "Make sure that the client consumes and acknowledges messages, or raise"
                    + " mqtt.queue.maxMessages or maxBytes";

    private final ExplainedMessage asked;
    private final SessionState session;
    private final Steps steps;
    private final String client;

    QueueWalk(ExplainedMessage asked, SessionState session, Steps steps) {
        this.asked = asked;
        this.session = session;
        this.steps = steps;
        this.client = asked.clientId();
    }

    void walk(QoS qos) {
        SinkSession sink = session.sink();
        if (sink != null) {
            walk(sink);
            return;
        }
        gap();
        boolean online = session.subscriber().online();
        boolean waits = qos.acknowledged() || !online && session.qos0Waits();
        if (waits && !isQueued()) {
            return;
        }
        if (qos.acknowledged()) {
            window();
        }
        if (online) {
            connected(waits);
        } else {
            explainOffline(waits);
        }
        expiry(online && !session.congested() && !session.windowFull());
    }

    private void walk(SinkSession sink) {
        String show = "carillonctl sink show " + sink.sink();
        int index = sink.indexOf(asked.topic(), session.sinkQueues());
        if (index != sink.index()) {
            String other = SinkSession.clientId(sink.sink(), index, sink.parallel());
            steps.stops(
                    QUEUE, "the sink queues this topic in " + other, "Run explain for " + other);
        } else if (session.full()) {
            steps.stops(
                    QUEUE,
                    "the queue of %s is full (%s): %s"
                            .formatted(
                                    client,
                                    fill(),
                                    sink.holdsBack()
                                            ? "publishes are rejected"
                                            : "the sink misses the message"),
                    "Check why the target is lagging: " + show);
        } else if (isQueued() && sink.paused()) {
            steps.changes(
                    CONNECTION,
                    "the sink is paused: the message is queued",
                    "carillonctl sink resume " + sink.sink());
        } else if (session.obstacle() == null) {
            steps.passes(CONNECTION, "the sink forwards the message to its target; see " + show);
        }
    }

    /** False if the message is rejected. */
    private boolean isQueued() {
        if (session.obstacle() != null) {
            steps.stops(
                    QUEUE,
                    "nothing can be stored for " + client + " now: " + session.obstacle(),
                    "Free space on that disk, or lower storage.diskFreeMin; see the node's log");
            return false;
        }
        if (session.queue().withheld() > 0 && !session.full()) {
            steps.changes(
                    QUEUE,
                    "%s are queued for %s; %,d of them are withheld because the ACL denied them, and are dropped first when the queue is full"
                            .formatted(fill(), client, session.queue().withheld()),
                    "Restore the permission, or remove the subscription and purge the queue");
            return true;
        }
        if (!session.full()) {
            steps.passes(QUEUE, fill() + " are queued for " + client);
            return true;
        }
        if (session.borrows()) {
            steps.passes(
                    QUEUE,
                    fill() + " are queued for " + client + ", which borrows from the disk budget");
            return true;
        }
        String full = "the queue of " + client + " is full (" + fill() + ")";
        if (!(session.subscriber() instanceof DurableSubscriber)
                && !session.limits().overflow().dropConfigured()) {
            steps.stops(
                    QUEUE,
                    full + ": the client would be disconnected",
                    "Give the client a persistent session, or add consumers with a shared subscription");
            return false;
        }
        if (session.limits().overflow().slow()) {
            steps.stops(
                    QUEUE,
                    full + " and protected: publishes are rejected",
                    "Make sure that the client consumes messages, or raise the limits of its class or storage.queueBudget");
            return false;
        }
        if (session.limits().overflow().borrows()) {
            steps.stops(
                    QUEUE,
                    full
                            + " and cannot borrow disk space: publishes are rejected if the client has acknowledged a message in the last three days, and dropped otherwise",
                    "Make sure that the client consumes messages, delete its session, or add disk space");
            return false;
        }
        if (session.limits().dropOldest()) {
            steps.changes(
                    QUEUE, full + ": its oldest messages are dropped for new ones", RAISE_QUEUE);
            return true;
        }
        steps.stops(QUEUE, full + " and rejects new messages (mqtt.queue.policy)", RAISE_QUEUE);
        return false;
    }

    private void gap() {
        QueueGap gap = session.gap();
        if (gap.messages() > 0) {
            steps.changes(
                    QUEUE,
                    "%s has a gap: %,d of its oldest messages were dropped between %s and %s, when the disk budget ran out"
                            .formatted(
                                    client,
                                    gap.messages(),
                                    Instant.ofEpochMilli(gap.firstMillis()),
                                    Instant.ofEpochMilli(gap.lastMillis())),
                    "The client had acknowledged nothing for three days. Add disk space, raise storage.queueBudget, or protect the queue with classes.NAME.whenFull: slow");
        }
    }

    private String fill() {
        return String.format(
                "%,d of %s %,d messages, %,d of %,d bytes",
                session.queue().messages(),
                session.borrows() ? "a guaranteed" : "at most",
                session.limits().messagesMax(),
                session.queue().bytes(),
                session.limits().bytesMax());
    }

    private void window() {
        int inFlight = session.queue().inflight();
        if (session.windowFull()) {
            steps.changes(
                    IN_FLIGHT,
                    client
                            + " receives no more QoS 1 or 2 messages until it acknowledges one of its "
                            + inFlight
                            + " in-flight messages",
                    "Check why the client does not acknowledge, or raise its Receive Maximum and mqtt.maxInflight");
        } else {
            steps.passes(IN_FLIGHT, client + " has " + inFlight + " messages in flight");
        }
    }

    private void connected(boolean waits) {
        if (!session.congested()) {
            steps.passes(CONNECTION, client + " is connected");
        } else if (waits) {
            steps.changes(
                    CONNECTION,
                    client + " is a slow consumer: the message is queued",
                    "Check the client's load and network");
        } else if (session.queue().inflight() > 0) {
            steps.changes(
                    CONNECTION,
                    client
                            + " is receiving a backlog: QoS 0 messages beyond a small reserve are dropped",
                    "Check the client's load and network, or use QoS 1");
        } else {
            steps.stops(
                    CONNECTION,
                    client + " is a slow consumer, so QoS 0 messages are dropped",
                    "Check the client's load and network, or use QoS 1");
        }
    }

    private void explainOffline(boolean waits) {
        if (waits) {
            steps.changes(
                    CONNECTION,
                    client + " is offline: the message is queued until it reconnects",
                    "Check why it disconnected: carillonctl client show " + client);
        } else {
            steps.stops(
                    CONNECTION,
                    client + " is offline, and QoS 0 messages are not queued for it",
                    "Publish and subscribe with QoS 1, or set mqtt.queue.qos0WhileOffline");
        }
    }

    private void expiry(boolean atOnce) {
        if (asked.expirySeconds() == 0) {
            steps.passes(EXPIRY, "the message never expires");
        } else if (atOnce) {
            steps.passes(
                    EXPIRY,
                    "the message is sent within its expiry of " + asked.expirySeconds() + " s");
        } else {
            steps.changes(
                    EXPIRY,
                    "the message expires unless "
                            + client
                            + " receives it within "
                            + asked.expirySeconds()
                            + " s",
                    "Publish with a longer Message Expiry Interval, or with none");
        }
    }
}
