package io.carillon.simulation.matrix;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.carillon.admission.PublishEntry;
import io.carillon.mqtt.codec.ForwardedProperties;
import io.carillon.mqtt.packet.Message;
import io.carillon.mqtt.packet.QoS;
import io.carillon.mqtt.packet.UserProperties;
import io.carillon.net.loop.NetCount;
import io.carillon.session.QueueExit;
import io.carillon.shard.api.Provenance;
import io.carillon.shard.api.QueueKind;
import java.time.Instant;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Checks the publishing guarantees by what clients and metrics show. A returned string describes a
 * violation.
 */
final class Contract {
    private final Fixture fixture;
    private final Cell cell;
    private final Entry entry;
    private final Condition condition;
    private final List<Outgoing> messages;
    private final Destination destination;

    Contract(Fixture fixture, List<Outgoing> messages, Destination destination) {
        this.fixture = fixture;
        this.cell = fixture.cell;
        this.entry = cell.entry();
        this.condition = cell.condition();
        this.messages = messages;
        this.destination = destination;
    }

    @Nullable String unanswered() {
        return messages.stream().anyMatch(each -> each.state == Outgoing.State.PENDING)
                ? "the publisher is still waiting"
                : null;
    }

    /** A receiver must not delay or duplicate messages that it does not subscribe to. */
    @Nullable String unrelatedDelivery() {
        for (ScriptedClient bystander : fixture.bystanders) {
            for (String kind : List.of("direct", "will", "delayed")) {
                int copies = bystander.received.copiesOf(Fixture.UNRELATED + kind);
                if (copies != 1) {
                    return bystander
                            + " has "
                            + copies
                            + " copies of an unrelated "
                            + kind
                            + " message";
                }
            }
        }
        return null;
    }

    /** A healthy subscriber gets everything, even what another receiver drops or rejects. */
    @Nullable String bystanderLoss() {
        return loss(
                fixture.bystanders.stream().map(each -> each.received).toList(),
                each -> each.isAccepted() || isStorageHealthy());
    }

    /** Acknowledged means stored, so a rejection never becomes a success. */
    @Nullable String receiverLoss() {
        return mayDropSilently()
                ? null
                : loss(
                        destination.received(),
                        each -> each.isAccepted() || (isStorageHealthy() && !cell.isFull()));
    }

    private @Nullable String loss(List<Received> subscribers, Predicate<Outgoing> isOwed) {
        for (int number = 0; number < messages.size() && !cell.isPublisherDenied(); number++) {
            for (Received each : subscribers) {
                if (isOwed.test(messages.get(number)) && each.copiesOf(number) == 0) {
                    return each + " lacks message " + number + ", which is " + messages.get(number);
                }
            }
        }
        return null;
    }

    private boolean isStorageHealthy() {
        return !condition.interrupts() && !condition.blocksShard();
    }

    /**
     * Whether the receiver's documented policy drops a message without an error for its publisher.
     */
    private boolean mayDropSilently() {
        if (condition == Condition.READER_DENIED) {
            // Only stored QoS 1 and 2 messages are withheld.
            return cell.receiver().isClean()
                    || (cell.receiver().kind == QueueKind.CLIENT && !entry.qos.acknowledged());
        } else if (condition == Condition.RESERVE_FULL && entry == Entry.HANDOVER_FROM_CLEAN) {
            return true; // the ended clean session cannot keep them
        }
        return cell.isFull()
                && !entry.movesStoredMessages()
                && switch (cell.receiver().overflow) {
                    case NONE -> false;
                    case SILENT_DROP -> true;
                    case REPORTED_DROP -> !entry.reportsErrors();
                    case REJECT -> !entry.qos.acknowledged();
                };
    }

    @Nullable String leftovers() {
        long left =
                fixture.gauge(
                        metrics ->
                                metrics.queuedMessages.get()
                                        + metrics.outboxMessages.get()
                                        + metrics.broadcastsPending.get());
        return left == 0 ? null : left + " messages are still counted as queued";
    }

    void checkNothingWasRead() {
        destination
                .received()
                .forEach(each -> assertEquals(0, each.size(), each + " read without permission"));
    }

    void checkResult() {
        fixture.bystanders.forEach(each -> checkCopies(each.received));
        destination.received().forEach(this::checkCopies);
        destination.checkStored();
        checkOrder();
        messages.forEach(this::checkAnswer);
        if (cell.hasProvenance()) {
            destination.received().forEach(each -> each.messages.forEach(this::checkProvenance));
        }
        if (!condition.blocksShard()) {
            assertNull(unrelatedDelivery());
        }
        checkDrops();
        checkCounters();
        assertEquals(0, fixture.nodes.failures(), "failed tasks and diverged replicas");
        assertEquals(0, netCount(NetCount.FAILURES), "failed connections");
    }

    /** Streams and retained messages are ordered only within a topic, and these topics differ. */
    private void checkOrder() {
        if (entry.admitted != PublishEntry.CLIENT && entry.admitted != PublishEntry.BRIDGE) {
            return;
        }
        if (!cell.retains()) {
            fixture.bystanders.forEach(each -> checkOrderAt(each.received));
            if (cell.receiver() != Receiver.STREAM) {
                destination.received().forEach(Contract::checkOrderAt);
            }
        }
    }

    private static void checkOrderAt(Received received) {
        assertEquals(
                received.order().stream().sorted().toList(),
                received.order(),
                "the order at " + received);
    }

    private void checkProvenance(Message message) {
        String author =
                property(message, Provenance.USER) + " " + property(message, Provenance.CLIENT_ID);
        assertTrue(author.matches(entry.author()), message + " claims to be from " + author);
        Instant time = Instant.parse(property(message, Provenance.TIME));
        assertTrue(
                !time.isBefore(fixture.started) && time.toEpochMilli() <= fixture.now(),
                message + " claims to be from " + time);
    }

    private static String property(Message message, String name) {
        return ForwardedProperties.of(message.properties()).users().pairs().stream()
                .filter(pair -> pair.name().equals(name))
                .map(UserProperties.Pair::value)
                .collect(Collectors.joining(","));
    }

    /** Only a publisher's own retransmission at QoS 1 may add a copy. */
    private void checkCopies(Received received) {
        for (int number = 0; number < messages.size(); number++) {
            int max = entry.qos == QoS.EXACTLY_ONCE ? 1 : messages.get(number).transmissions;
            if (!entry.qos.acknowledged() && cell.retains() && condition.interrupts()) {
                // The end of a new subscription's replay is stored lazily, so it may run again.
                max++;
            }
            int copies = received.copiesOf(number);
            assertTrue(
                    copies <= (cell.isPublisherDenied() ? 0 : max),
                    received + " has " + copies + " copies of message " + number);
        }
    }

    private void checkAnswer(Outgoing message) {
        if (cell.isPublisherDenied() && entry.reportsErrors()) {
            assertEquals(inProtocol("0x87", "NOT_SUPPORTED", "PERMISSION_DENIED"), message.code);
        } else if (message.state == Outgoing.State.REJECTED) {
            assertTrue(cell.isFull() || condition.blocksShard(), "no cause for " + message);
            boolean rejects = cell.isFull() && cell.receiver().overflow == Receiver.Overflow.REJECT;
            assertTrue(
                    entry.admitted != PublishEntry.BRIDGE || (cell.isFull() && !rejects),
                    "a bridge would drop what it must retransmit: " + message);
            if (cell.retains()
                    && condition.interrupts()
                    && message.code.equals(inProtocol("0x83", "CONGESTION", "UNAVAILABLE"))) {
                return; // the next leader repeats the rejection without its cause
            }
            assertEquals(releasedCode(rejects), message.code);
            if (rejects && entry != Entry.MQTT_SN && cell.retains()) {
                assertTrue(message.explanation.contains("retained store"), message::toString);
            } else if (rejects && entry != Entry.MQTT_SN) {
                assertTrue(
                        message.explanation.contains(
                                cell.receiver().isProtected() && !cell.receiver().isShared()
                                        ? Fixture.RECEIVER
                                        : CellSettings.NAME),
                        "the error does not name the queue: " + message);
            }
        }
        if (isStorageHealthy()
                && !(cell.isFull() && cell.receiver().overflow == Receiver.Overflow.REJECT)) {
            assertEquals(1, message.transmissions, "the publisher was disconnected; transmissions");
        }
    }

    private String releasedCode(boolean rejects) {
        if (condition == Condition.BROADCAST_OVERLOAD
                || (rejects && cell.receiver() == Receiver.WORK_QUEUE)) {
            return inProtocol("0x83", "CONGESTION", "UNAVAILABLE");
        }
        return inProtocol(
                rejects && entry == Entry.MQTT5_QOS2 ? "0x83" : "0x97",
                "CONGESTION",
                "RESOURCE_EXHAUSTED");
    }

    private String inProtocol(String mqtt, String mqttSn, String api) {
        return switch (entry.admitted) {
            case MQTT_SN -> mqttSn;
            case API_ADMIN, API_TOKEN -> api;
            default -> mqtt;
        };
    }

    /**
     * Checks that the limit is reached, the messages that fit are kept, and each drop is counted.
     */
    private void checkDrops() {
        long counted =
                fixture.counter(
                                node ->
                                        node.shards().metrics().queueFull.sum()
                                                + node.shards().metrics().sinkFull.sum()
                                                + node.shards().metrics().jobsRejected.sum()
                                                + node.shards().metrics().refused.sum())
                        + netCount(NetCount.DROPPED_QUEUE_FULL)
                        + netCount(NetCount.DROPPED_NOT_ALLOWED);
        if (cell.isFull() && isStorageHealthy() && entry.hasPublisher() && !cell.usesReserve()) {
            assertTrue(counted > 0, "the receiver was never full");
        }
        if (mayDropSilently() && (entry.qos.acknowledged() || isStorageHealthy())) {
            long missing = 0;
            for (Received each : destination.received()) {
                long lacks =
                        IntStream.range(0, messages.size())
                                .filter(
                                        number ->
                                                each.copiesOf(number) == 0
                                                        && (messages.get(number).isAccepted()
                                                                || isStorageHealthy()))
                                .count();
                assertTrue(lacks == 0 || !cell.isFull() || each.size() > 0, each + " kept nothing");
                missing += lacks;
            }
            assertTrue(
                    counted >= missing,
                    missing + " messages were dropped, but " + counted + " counted");
        }
    }

    /**
     * Checks that every message that entered a stored queue has left it, and not as a drop, because
     * the policy keeps the oldest.
     */
    private void checkCounters() {
        long left = 0;
        for (QueueExit exit : QueueExit.values()) {
            long count = fixture.counter(node -> node.shards().metrics().queues.left(exit).sum());
            left += count;
            if (exit != QueueExit.DELIVERED
                    && exit != QueueExit.MOVED
                    && !(exit == QueueExit.AT_MOST_ONCE && condition.interrupts())) {
                assertEquals(0, count, "messages that left as " + exit);
            }
        }
        if (!condition.interrupts()) { // a killed node has counted changes that it did not commit
            assertEquals(
                    fixture.counter(node -> node.shards().metrics().queues.entered.sum()),
                    left,
                    "messages that left the queues");
        }
    }

    private long netCount(NetCount count) {
        return fixture.counter(node -> node.deliveryLoops().count(count));
    }
}
