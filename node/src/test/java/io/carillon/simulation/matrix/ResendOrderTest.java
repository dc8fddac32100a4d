package io.carillon.simulation.matrix;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.carillon.mqtt.packet.QoS;
import io.carillon.session.PublishOutcome;
import io.carillon.shard.api.Publication;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A receiver rejects messages 3 and 4, and has room again for 5 to 7. The publisher sends those
 * before it learns of the rejection, because another queue delays an earlier acknowledgement.
 */
class ResendOrderTest {

    private static final List<Integer> ALL = List.of(0, 1, 2, 3, 4, 5, 6, 7);

    enum Event {
        NONE,
        RECONNECT,
        LEADER_TRANSFER,
        LEADER_CRASH,
        /** The LATE events happen only after the later messages. */
        LATE_PUBLISHER_FAILOVER,
        LATE_RECONNECT
    }

    private Fixture fixture;
    private ScriptedClient publisher;

    @ParameterizedTest
    @CsvSource({
        "false, MQTT311_QOS1, PROTECTED_SESSION, FULL_BY_COUNT, NONE",
        "false, MQTT311_QOS2, PROTECTED_SESSION, FULL_BY_COUNT, NONE",
        "false, MQTT311_QOS1, PROTECTED_MEMBER, FULL_BY_COUNT, NONE",
        "false, MQTT311_QOS2, PROTECTED_MEMBER, FULL_BY_COUNT, NONE",
        "false, MQTT311_QOS1, SLOW_SINK, FULL_BY_COUNT, NONE",
        "false, MQTT311_QOS2, SLOW_SINK, FULL_BY_COUNT, NONE",
        "false, MQTT311_QOS1, WORK_QUEUE, FULL_BY_COUNT, NONE",
        "false, MQTT311_QOS2, WORK_QUEUE, FULL_BY_COUNT, NONE",
        "false, MQTT31_QOS1, PROTECTED_BROADCAST, FULL_BY_BYTES, NONE",
        "false, MQTT311_QOS1, PERSISTENT_SESSION, DISK_FULL, NONE",
        "false, MQTT311_QOS2, PROTECTED_SESSION, FULL_BY_COUNT, RECONNECT",
        "false, BRIDGE_QOS1, PROTECTED_SESSION, FULL_BY_COUNT, NONE",
        "false, BRIDGE_QOS2, SLOW_SINK, FULL_BY_COUNT, NONE",
        "true, MQTT311_QOS1, PROTECTED_SESSION, FULL_BY_COUNT, LEADER_CRASH",
        "true, MQTT311_QOS2, SLOW_SINK, FULL_BY_COUNT, LEADER_TRANSFER",
        "true, MQTT311_QOS2, WORK_QUEUE, FULL_BY_COUNT, RECONNECT",
        "true, BRIDGE_QOS1, PROTECTED_MEMBER, FULL_BY_COUNT, LEADER_TRANSFER",
    })
    void noMessageOvertakesOneThatIsResent(
            boolean clustered, Entry entry, Receiver receiver, Condition condition, Event event) {
        run(new Cell(clustered, entry, receiver, condition), event, ALL);
    }

    @ParameterizedTest
    @CsvSource({"MQTT5_QOS1, PROTECTED_SESSION", "MQTT5_QOS2, SLOW_SINK"})
    void aPublisherThatDoesNotResendLosesOnlyWhatHadNoRoom(Entry entry, Receiver receiver) {
        run(
                new Cell(false, entry, receiver, Condition.FULL_BY_COUNT),
                Event.NONE,
                List.of(0, 1, 2, 5, 6, 7));
    }

    /** The publisher's next leader repeats the messages whose rejection it has not reported. */
    @Test
    void aFailoverDoesNotStoreARejectedMessageBehindLaterOnes() {
        run(
                new Cell(true, Entry.MQTT5_QOS2, Receiver.SLOW_SINK, Condition.FULL_BY_COUNT),
                Event.LATE_PUBLISHER_FAILOVER,
                List.of(0, 1, 2, 5, 6, 7));
    }

    @ParameterizedTest
    @CsvSource({
        "false, MQTT5_QOS1, PERSISTENT_SESSION, DISK_FULL",
        "false, MQTT5_QOS2, PROTECTED_SESSION, FULL_BY_COUNT",
        "true, MQTT5_QOS1, PERSISTENT_SESSION, DISK_FULL"
    })
    void aRejectionThatWasLostWithTheConnectionIsRepeated(
            boolean clustered, Entry entry, Receiver receiver, Condition condition) {
        run(
                new Cell(clustered, entry, receiver, condition),
                Event.LATE_RECONNECT,
                List.of(0, 1, 2, 5, 6, 7));
    }

    @Test
    void aQueueDropsTheLateCopyOfARetainedMessageAndWhatFollowsIt() {
        fixture =
                new Fixture(
                        new Cell(
                                true,
                                Entry.MQTT5_QOS1,
                                Receiver.PERSISTENT_SESSION,
                                Condition.DISK_FULL),
                        1);
        ScriptedClient mirror =
                fixture.client(fixture.id(Fixture.BACKEND, fixture.shard), fixture.home);
        mirror.subscribe("state");
        fixture.awaitIdle(List.of(mirror));
        assertTrue(publishState(2, true));
        assertFalse(publishState(1, true));
        cause(Event.LEADER_TRANSFER);
        assertFalse(publishState(1, false));
        assertTrue(publishState(2, false));
    }

    private boolean publishState(long attachment, boolean retain) {
        CompletableFuture<PublishOutcome> outcome = new CompletableFuture<>();
        fixture.nodes.publish(
                fixture.home,
                new Publication(
                        fixture.message("state"),
                        QoS.AT_LEAST_ONCE,
                        retain,
                        "device",
                        attachment,
                        null,
                        null,
                        Publication.Source.PUBLISHER),
                outcome::complete);
        fixture.await("the message has an outcome", outcome::isDone);
        return outcome.join().isSuccess();
    }

    private void run(Cell cell, Event event, List<Integer> expected) {
        fixture = new Fixture(cell, 1);
        ClientSource source = new ClientSource(fixture);
        publisher = source.client;
        Destination destination = cell.receiver().open(fixture);
        source.prepare(destination);
        ScriptedClient backend = delayAnAcknowledgement();

        IntStream.range(0, 3).forEach(source::emit);
        fixture.run(200);
        fixture.allowGrowth(cell.condition() != Condition.DISK_FULL);
        fixture.run(20); // until the leaders of the bystanders know it too
        IntStream.range(3, 5).forEach(source::emit);
        fixture.run(200);
        fixture.allowGrowth(true);
        cause(event);
        destination.drain();
        awaitMessages(destination, 3);
        fixture.run(400);
        IntStream.range(5, 8).forEach(source::emit);
        fixture.run(300);
        if (cell.isFull()) {
            fixture.bystanders.forEach(
                    each -> assertEquals(ALL, each.received.order(), "a bystander does not wait"));
        }

        if (event == Event.LATE_PUBLISHER_FAILOVER) {
            fixture.nodes.transfer(fixture.homeShard, fixture.subscriberNode);
            fixture.run(1_000);
        }
        if (event == Event.LATE_RECONNECT) {
            publisher.goOffline();
            backend.stalled = false;
            fixture.run(1_000);
            publisher.goOnline();
        }
        backend.stalled = false;
        fixture.awaitIdle(List.of(publisher));
        awaitMessages(destination, expected.size());
        destination.received().forEach(each -> assertEquals(expected, each.order()));
        fixture.bystanders.forEach(
                each -> assertEquals(cell.isFull() ? ALL : expected, each.received.order()));
        assertEquals(0, fixture.nodes.failures());
    }

    private ScriptedClient delayAnAcknowledgement() {
        ScriptedClient backend =
                fixture.client(fixture.id(Fixture.BACKEND, fixture.homeShard), fixture.home);
        backend.stalled = true;
        backend.subscribe("slow");
        fixture.awaitIdle(List.of(backend));
        for (int i = 0; i < CellSettings.CAPACITY; i++) {
            publisher.publish(fixture.message("slow"), fixture.cell.entry().qos, false);
        }
        return backend;
    }

    private void cause(Event event) {
        int leader = fixture.nodes.leaderOf(fixture.shard);
        switch (event) {
            case NONE, LATE_PUBLISHER_FAILOVER, LATE_RECONNECT -> {}
            case RECONNECT -> {
                publisher.goOffline();
                publisher.goOnline();
            }
            case LEADER_TRANSFER -> {
                fixture.nodes.transfer(fixture.shard, fixture.subscriberNode);
                fixture.await(
                        "the shard has moved",
                        () -> fixture.nodes.leaderOf(fixture.shard) == fixture.subscriberNode);
            }
            case LEADER_CRASH -> fixture.crash(leader);
        }
        fixture.awaitReady();
    }

    private void awaitMessages(Destination destination, int count) {
        fixture.await(
                count + " messages have arrived",
                () -> destination.received().stream().allMatch(each -> each.size() >= count));
    }
}
