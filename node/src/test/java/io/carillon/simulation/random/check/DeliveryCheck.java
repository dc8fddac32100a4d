package io.carillon.simulation.random.check;

import static io.carillon.simulation.random.history.Timeline.NEVER;

import io.carillon.mqtt.packet.QoS;
import io.carillon.simulation.random.client.Client;
import io.carillon.simulation.random.client.Session;
import io.carillon.simulation.random.client.Subscriptions;
import io.carillon.simulation.random.history.Check;
import io.carillon.simulation.random.history.Delivery;
import io.carillon.simulation.random.history.Findings;
import io.carillon.simulation.random.history.Inbox;
import io.carillon.simulation.random.history.Published;
import io.carillon.simulation.random.history.RareState;
import io.carillon.simulation.random.history.RunContext;
import io.carillon.simulation.random.plan.Fault;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** P1, P3, P4 and P5 for one receiver. */
public final class DeliveryCheck {
    private final RunContext run;
    private final Findings findings;
    private final String receiver;
    private final Inbox inbox;

    public DeliveryCheck(RunContext run, Findings findings, String receiver, Inbox inbox) {
        this.run = run;
        this.findings = findings;
        this.receiver = receiver;
        this.inbox = inbox;
    }

    /** Checks every session of an ordinary subscriber. */
    public static void subscriber(
            RunContext run, Findings findings, Client client, QueueModel queue) {
        for (Session session : client.sessions) {
            Inbox inbox = session.inbox;
            Subscriptions subscriptions = session.subscriptions;
            DeliveryCheck check = new DeliveryCheck(run, findings, client.id, inbox);
            check.onlyRequested(subscriptions::allow);
            check.noDuplicates(client.options.isPersistent());
            // A dropped message that its publisher retransmits arrives behind later ones.
            check.inOrder(
                    message ->
                            subscriptions.owe(message)
                                    && (message.transmissions == 1
                                            || !queue.mayHaveBeenFull(
                                                    run, message, inbox, subscriptions::allow)));
            check.noLoss(
                    message ->
                            subscriptions.owe(message)
                                    && (session.isConnected()
                                            || inbox.passed(message.routedBy()) != NEVER),
                    queue,
                    subscriptions::allow);
        }
    }

    public void onlyRequested(Predicate<Published> allowed) {
        onlyRequested(allowed, QoS.AT_MOST_ONCE);
    }

    public void onlyRequested(Predicate<Published> allowed, QoS raisedTo) {
        for (Delivery delivery : inbox.all()) {
            Published message = delivery.message;
            if (message.forbidden) {
                findings.report(
                        Check.AUTHORIZATION,
                        receiver,
                        "got",
                        message,
                        "from a publisher without permission");
            } else if (!allowed.test(message)
                    || delivery.qos.level()
                            > (message.qos.acknowledged() ? message.qos : raisedTo).level()) {
                findings.report(
                        Check.P3_SUBSCRIPTION, receiver, "got", message, "without a subscription");
            } else if (delivery.at + run.clockErrorMillis + 100
                    < message.sentAt + 1_000L * message.delaySeconds) {
                findings.report(Check.TIMING, receiver, "got", message, "before it was due");
            } else if (delivery.prompt
                    && message.expirySeconds > 0
                    && message.transmissions == 1
                    && run.clockErrorMillis == 0
                    && run.timeline.afterCalm(
                                    message.routedBy() + 1_000L * message.expirySeconds, 1_500)
                            < delivery.at - delivery.busyMillis) {
                findings.report(Check.TIMING, receiver, "got", message, "after its expiry");
            }
        }
    }

    /** QoS 1 may repeat only after a reconnect of the publisher or the receiver. */
    public void noDuplicates(boolean survivesFaults) {
        for (Delivery delivery : inbox.all()) {
            Published message = delivery.message;
            List<Delivery> copies = inbox.of(message);
            int index = copies.indexOf(delivery);
            if (index <= 0
                    || message.sentAt < run.fullGuaranteesFrom
                            && (message.transmissions > 1 || !message.isImmediate())
                    || run.plan.has(Fault.LEADER_TRANSFER) && mayBeRenumbered(message)
                    || (!survivesFaults || mayRepeatAfterFault(delivery))
                            && !run.timeline.isCalm(message.sentAt, delivery.at)) {
                continue;
            }
            Delivery before = copies.get(index - 1);
            if (message.qos == QoS.AT_LEAST_ONCE && message.transmissions > 1
                    || delivery.qos == QoS.AT_LEAST_ONCE
                            && before.connection != delivery.connection) {
                findings.reach(RareState.QOS1_DUPLICATE);
            } else {
                findings.report(
                        Check.P5_DUPLICATE,
                        receiver,
                        "got",
                        message,
                        "at",
                        before.at,
                        "and",
                        delivery.at);
            }
        }
    }

    /** A message is sent at QoS 0 before its number is durable, and P5 does not cover it. */
    private boolean mayRepeatAfterFault(Delivery delivery) {
        Published message = delivery.message;
        return delivery.qos == QoS.AT_MOST_ONCE
                        && (message.qos != QoS.AT_MOST_ONCE || !message.isImmediate())
                || mayBeRenumbered(message);
    }

    /**
     * Below feature level 3, a rejected QoS 2 message gets a new number, also when its node repeats
     * it to a new leader.
     */
    private boolean mayBeRenumbered(Published message) {
        return message.qos == QoS.EXACTLY_ONCE
                && message.sentAt < run.fullGuaranteesFrom
                && !run.limitedFilters.isEmpty();
    }

    /** Judges first arrivals, except those of messages that the broker never accepted. */
    public void inOrder(Predicate<Published> judged) {
        record Sequence(String source, String topic, QoS published, QoS delivered) {}
        Map<Sequence, Published> newest = new HashMap<>();
        for (Delivery delivery : inbox.all()) {
            Published message = delivery.message;
            if (!message.isImmediate()
                    || inbox.of(message).indexOf(delivery) != 0
                    || !message.isAcknowledged() && message.qos != QoS.AT_MOST_ONCE) {
                continue;
            }
            Published later =
                    newest.merge(
                            new Sequence(message.source, message.topic, message.qos, delivery.qos),
                            message,
                            (one, other) -> one.number > other.number ? one : other);
            boolean mayHaveExpired = message.transmissions > 1 && message.expirySeconds > 0;
            if (later.number > message.number
                    && !mayHaveExpired
                    && !mayBeOvertaken(message)
                    && judged.test(message)) {
                findings.report(Check.P4_ORDER, receiver, "got", later, "before", message);
            }
        }
    }

    /**
     * P4 covers a rejected and resent message only if rejections disconnect, and once finalized.
     */
    private boolean mayBeOvertaken(Published message) {
        boolean unfinalized = message.sentAt < run.resendsOrderedFrom;
        // Its node resends it too, to a new leader.
        boolean resent =
                message.transmissions > 1
                        || unfinalized
                                && !run.timeline.isCalm(message.sentAt, message.acknowledgedAt);
        boolean byReasonCode = !run.settings.rejectsByClosing(message.version);
        return resent
                && (byReasonCode || unfinalized)
                && (run.limitedFilters.stream().anyMatch(message::matches)
                        || metFullDisks(message)
                        || byReasonCode && metShardOutage(message));
    }

    /** The rejection may have been lost with the connection. */
    private boolean metShardOutage(Published message) {
        Long outage = run.shardOutages.floor(message.acknowledgedAt);
        return outage != null && run.timeline.afterCalm(outage, 2_000) > message.sentAt;
    }

    private boolean metFullDisks(Published message) {
        Long shortage = run.shortOfSpace.ceiling(message.sentAt - 100);
        return shortage != null && shortage <= message.acknowledgedAt;
    }

    public void noLoss(Predicate<Published> owed) {
        noLoss(owed, QueueModel.LOSSLESS, owed);
    }

    public void noLoss(Predicate<Published> owed, QueueModel queue, Predicate<Published> enters) {
        long dropped = 0;
        for (Published message : run.messages) {
            if (!message.mustArrive() || inbox.has(message) || !owed.test(message)) {
                continue;
            }
            if (message.expirySeconds > 0
                    && message.earliestExpiry() - run.clockErrorMillis
                            <= inbox.passed(message.routedBy())) {
                findings.reach(RareState.LOSS_BY_EXPIRY);
            } else if (queue.excusesLoss(run, message, inbox, enters)) {
                findings.reach(RareState.LOSS_BY_QUEUE_POLICY);
                dropped++;
            } else {
                findings.report(
                        message.isWill ? Check.P7_WILL : Check.P1_LOSS,
                        receiver,
                        "did not get",
                        message);
                return;
            }
        }
        long reported = run.monitoring.drops();
        if (dropped > reported) {
            findings.report(
                    Check.P1_LOSS,
                    receiver,
                    "lost",
                    dropped,
                    "messages to its full queue, but the metrics report",
                    reported);
        }
    }
}
