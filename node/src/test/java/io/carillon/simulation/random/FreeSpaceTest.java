package io.carillon.simulation.random;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.carillon.metadata.FeatureLevel;
import io.carillon.mqtt.packet.MqttVersion;
import io.carillon.mqtt.packet.QoS;
import io.carillon.simulation.random.client.Client;
import io.carillon.simulation.random.client.Clients;
import io.carillon.simulation.random.client.Connection;
import io.carillon.simulation.random.history.Published;
import io.carillon.simulation.random.history.RunContext;
import io.carillon.simulation.random.history.Timeline;
import io.carillon.simulation.random.plan.Plan;
import io.carillon.simulation.world.SimNode;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Other files take the space that an offline session or a stream would have borrowed. */
class FreeSpaceTest {
    private static final int IMAGE_BYTES = 250_000;
    private static final long RESERVE_BYTES = 64 << 20;

    private RunContext run;
    private Client camera;
    private Client archive;
    private Client forgotten;

    @ParameterizedTest
    @CsvSource({"1, queue, auto", "1, stream, 1GiB", "3, stream, auto"})
    void theBorrowerIsCutBackBeforeAnyoneIsRejected(int nodes, String borrower, String budget) {
        start(nodes, borrower, budget);
        int backlog = run.messages.size();
        run.nodes.forEach(node -> leave(node, 16 << 20));
        for (int image = 0; image < 100; image++) {
            upload(1, 500);
            for (SimNode node : run.nodes) {
                assertTrue(node.core().shards().diskSpace().hasRoom(), node + " at image " + image);
            }
        }
        List<Published> kept = read();
        assertTrue(kept.size() > backlog, "kept: " + kept.size());
        assertEquals(
                run.messages.subList(run.messages.size() - kept.size(), run.messages.size()), kept);
    }

    @ParameterizedTest
    @CsvSource({"1, queue", "3, stream"})
    void aBriefShortageDeletesNothing(int nodes, String borrower) {
        start(nodes, borrower, "auto");
        run.nodes.forEach(node -> leave(node, 16 << 20));
        upload(8, 500);
        run.nodes.forEach(node -> leave(node, -1 << 20));
        run.world.pass(30_000);
        run.nodes.getFirst().crash();
        run.nodes.getFirst().start();
        run.world.pass(30_000);
        run.nodes.forEach(node -> node.disk().foreignBytes(0));
        run.world.pass(3_000);
        upload(8, 500);
        assertEquals(run.messages, read());
    }

    @ParameterizedTest
    @CsvSource({"auto", "1GiB"})
    void oneFullVolumeOfThreeDeletesNothing(String budget) {
        start(3, "stream", budget);
        leave(run.nodes.getFirst(), 4 << 20);
        upload(30, 500);
        assertFalse(run.nodes.getFirst().core().shards().diskSpace().hasRoom());
        assertEquals(run.messages, read());
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void aWorkingConsumerDisplacesAnAbandonedQueueAndThenStopsOnlyItsPublishers(int nodes) {
        start(nodes, "queue", "auto", true);
        for (int scan = 0; scan < 40; scan++) {
            publish(run.newMessage("scans", QoS.AT_LEAST_ONCE, IMAGE_BYTES));
        }
        run.nodes.getFirst().crash();
        run.nodes.getFirst().start();
        run.world.pass(30_000);
        run.nodes.forEach(node -> leave(node, 16 << 20));
        Published image;
        do {
            image = publish(run.newMessage("images", QoS.AT_LEAST_ONCE, IMAGE_BYTES));
            run.world.pass(500);
        } while (image.isAcknowledged() && run.messages.size() < 500);
        assertFalse(image.isAcknowledged(), "the disk cannot hold all acknowledged images");
        long added = run.messages.stream().filter(each -> each.matches("images")).count() - 290;
        assertTrue(added * IMAGE_BYTES > 15 << 20, "added: " + added);
        Published note = publish(run.newMessage("scans", QoS.AT_LEAST_ONCE, 10));
        assertTrue(note.isAcknowledged());
        forgotten.goOnline();
        assertTrue(run.world.passUntil(30_000, () -> forgotten.session().inbox.has(note)));
        assertEquals(
                List.of(note),
                run.messages.stream().filter(forgotten.session().inbox::has).toList());

        archive.goOnline();
        List<Published> acknowledged =
                run.messages.stream()
                        .filter(each -> each.matches("images") && each.isAcknowledged())
                        .toList();
        assertTrue(
                run.world.passUntil(
                        600_000, () -> archive.session().inbox.has(acknowledged.getLast())));
        assertEquals(
                acknowledged, acknowledged.stream().filter(archive.session().inbox::has).toList());
        run.world.pass(3_000);
        assertTrue(
                publish(run.newMessage("images", QoS.AT_LEAST_ONCE, IMAGE_BYTES)).isAcknowledged());
    }

    @Test
    void retainedMessagesDisplaceAnAbandonedQueueAndAreThenRejected() {
        start(1, "queue", "auto", true);
        for (int scan = 0; scan < 60; scan++) {
            publish(run.newMessage("scans", QoS.AT_LEAST_ONCE, IMAGE_BYTES));
        }
        run.world.pass(3_000);
        leave(run.nodes.getFirst(), 16 << 20);
        int retained = 0;
        while (retain("maps/" + retained).isAcknowledged()) {
            assertTrue(retained < 200, "the disk cannot hold all acknowledged maps");
            retained++;
        }
        assertTrue(retained * IMAGE_BYTES > 22 << 20, "retained: " + retained);
        assertTrue(retain("maps/0").isAcknowledged());
    }

    private Published retain(String topic) {
        run.world.pass(500);
        Published map = run.newMessage(topic, QoS.AT_LEAST_ONCE, IMAGE_BYTES);
        map.retain = true;
        return publish(map);
    }

    /** Waits until the message is acknowledged or rejected. */
    private Published publish(Published message) {
        assertTrue(run.world.passUntil(30_000, camera::canPublish));
        camera.publish(message);
        assertTrue(
                run.world.passUntil(
                        30_000,
                        () -> message.isAcknowledged() || message.rejectedAt != Timeline.NEVER),
                message::toString);
        return message;
    }

    private void start(int nodes, String borrower, String budget) {
        start(nodes, borrower, budget, false);
    }

    private void start(int nodes, String borrower, String budget, boolean working) {
        boolean queue = borrower.equals("queue");
        run = new RunContext(Plan.of(1, new Plan.Size(nodes, 2)).with(List.of(), List.of()), false);
        run.settings.set("node.initialFeatureLevel", FeatureLevel.LATEST);
        run.settings.set("storage.queueBudget", budget);
        run.settings.set("storage.diskFreeMin", RESERVE_BYTES);
        if (working) {
            run.settings.set("listeners.tcp.disconnectOnRejection", false);
        }
        if (!queue) {
            run.settings.set("streams.images.filter", "images");
        }
        for (int node = 0; node < nodes; node++) {
            run.addNode().heapBytes(1L << 30);
            run.nodes.getLast().disk().capacity(20L << 30);
            run.nodes.getLast().start();
        }
        assertTrue(
                run.world.passUntil(60_000, () -> run.nodes.stream().allMatch(SimNode::isReady)));
        Clients clients = new Clients(run);
        camera = clients.observer("camera");
        archive =
                clients.observer("archive")
                        .subscribe(
                                queue ? "images" : "$stream/images@earliest/#", QoS.AT_LEAST_ONCE);
        forgotten = clients.observer("forgotten").subscribe("scans", QoS.AT_LEAST_ONCE);
        if (working) {
            camera.options.version = MqttVersion.V5; // it reads a rejection, and does not resend
        }
        clients.all().forEach(Client::goOnline);
        assertTrue(run.world.passUntil(60_000, clients::areServed));
        if (working) {
            upload(1, 1_000);
        }
        forgotten.goOffline(Connection.End.DISCONNECT, Timeline.NEVER);
        archive.goOffline(Connection.End.DISCONNECT, Timeline.NEVER);
        run.world.pass(1_000);
        upload(queue ? 290 : 20, 1); // a queue borrows beyond 64 MiB
        run.world.pass(3_000);
    }

    private static void leave(SimNode node, long spareBytes) {
        node.disk()
                .foreignBytes(
                        node.disk().capacity()
                                - node.disk().usedBytes()
                                - RESERVE_BYTES
                                - spareBytes);
    }

    private void upload(int images, int pauseMillis) {
        for (int number = 0; number < images; number++) {
            assertTrue(run.world.passUntil(30_000, camera::canPublish));
            Published image =
                    camera.publish(run.newMessage("images", QoS.AT_LEAST_ONCE, IMAGE_BYTES));
            assertTrue(run.world.passUntil(30_000, image::isAcknowledged), image::toString);
            run.world.pass(pauseMillis);
        }
    }

    private List<Published> read() {
        run.world.pass(3_000);
        archive.goOnline();
        assertTrue(
                run.world.passUntil(
                        600_000, () -> archive.session().inbox.has(run.messages.getLast())));
        return run.messages.stream().filter(archive.session().inbox::has).toList();
    }
}
