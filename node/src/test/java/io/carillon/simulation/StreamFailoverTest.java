package io.carillon.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.carillon.integration.definition.ConnectorKind;
import io.carillon.mqtt.packet.QoS;
import io.carillon.mqtt.packet.TopicFilter;
import io.carillon.shard.Shards;
import io.carillon.simulation.world.SimNode;
import io.carillon.simulation.world.SimOperator;
import io.carillon.stream.PartitionStats;
import io.carillon.stream.StreamEntry;
import io.carillon.stream.StreamId;
import io.carillon.stream.StreamLayout;
import io.carillon.stream.StreamPage;
import io.carillon.stream.StreamRead;
import io.carillon.testing.Seeds;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * A stream is written and followed under all kinds of faults, and then trimmed and erased across
 * nodes.
 */
class StreamFailoverTest {

    private static final StreamId ID = new StreamId("s", 0, 5, true, 0);
    private static final StreamRead ALL =
            StreamRead.of(StreamLayout.initial(ID), TopicFilter.of("#")).limit(10_000, 1 << 20);

    private final List<StreamEntry> followed = new ArrayList<>();
    private final List<SimClient> publishers = new ArrayList<>();
    private long[] position = ALL.position();
    private CompletableFuture<StreamPage> page = new CompletableFuture<>();
    private long giveUpMillis;
    private Simulation simulation;

    static LongStream seeds() {
        return Seeds.of(1, 2);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void everyAcknowledgedMessageIsStoredOnceAndInOrder(long seed) {
        simulation = new Simulation(seed, Simulation.NODES);
        simulation.found();
        declare(1 << 20);
        for (int i = 0; i < 4; i++) {
            publishers.add(simulation.connect(anyNode(), "p" + i, true));
        }
        RandomFaults faults = simulation.faults();
        faults.start();
        // The first faults can keep the cluster from serving for the whole ten seconds.
        for (int step = 0;
                step < 200 || (step < 2_000 && simulation.history().sent.size() < 200);
                step++) {
            proceed();
            publishers.stream()
                    .filter(SimClient::mayPublish)
                    .forEach(
                            each ->
                                    each.publish(
                                            "dev/"
                                                    + each.profile.id()
                                                    + "/"
                                                    + simulation.world().upTo(3),
                                            QoS.EXACTLY_ONCE,
                                            PublishHistory.Kind.PASS));
            simulation.pass(50);
        }
        faults.stop();
        simulation.await("the cluster heals", 60_000, () -> proceed() && simulation.allReady());
        List<Integer> accepted =
                simulation.history().sent.stream()
                        .filter(PublishHistory.Sent::isAccepted)
                        .map(each -> each.number)
                        .toList();
        assertFalse(accepted.isEmpty());
        simulation.await(
                "the reader has everything",
                20_000,
                () ->
                        proceed()
                                && followed.stream()
                                        .map(StreamFailoverTest::number)
                                        .collect(Collectors.toSet())
                                        .containsAll(accepted));
        Map<String, Integer> newest = new HashMap<>();
        for (StreamEntry entry : followed) {
            assertTrue(number(entry) > newest.getOrDefault(entry.topic(), -1), entry.toString());
            newest.put(entry.topic(), number(entry));
        }
        trimAndErase();
        simulation.nodes().forEach(node -> assertEquals(0, node.failures()));
    }

    private void trimAndErase() {
        long half = bytes() / 2;
        declare(half);
        simulation.await("the stream is trimmed", 40_000, () -> Math.abs(bytes() - half) < 100);
        var erased = shards(anyNode()).streams().erase(ID, ALL.filter(), false);
        simulation.await("it is erased", 10_000, erased::isDone);
        assertTrue(erased.join() > 0);
        assertEquals(0, bytes());
    }

    /**
     * Continues reading at a random node, and reconnects clients. True once all publishers have
     * their acknowledgements.
     */
    private boolean proceed() {
        SimNode node = anyNode();
        long now = simulation.world().clock().millis();
        if (node.isUp() && (page.isDone() || now > giveUpMillis)) {
            if (!page.cancel(false)) {
                followed.addAll(page.join().entries());
                position = page.join().next();
            }
            page = shards(node).streams().read(ALL.at(position).waiting(500));
            giveUpMillis = now + 2_000;
        }
        publishers.stream()
                .filter(each -> node.isUp() && !each.isConnecting())
                .forEach(each -> each.connect(node, false));
        return publishers.stream().allMatch(each -> each.isIn() && each.isDone());
    }

    private long bytes() {
        return simulation.nodes().stream()
                .flatMap(node -> shards(node).streams().ledHere().stream())
                .mapToLong(PartitionStats::bytes)
                .sum();
    }

    private void declare(long bytesMax) {
        simulation.finish(
                new SimOperator(anyNode())
                        .define(
                                ConnectorKind.STREAM,
                                ID.name(),
                                Map.of(
                                        "filter",
                                        "dev/#",
                                        "partitions",
                                        ID.partitions(),
                                        "maxBytes",
                                        bytesMax)));
    }

    private static int number(StreamEntry entry) {
        return Integer.parseInt(new String(entry.message().payload(), StandardCharsets.UTF_8));
    }

    private static Shards shards(SimNode node) {
        return node.core().shards();
    }

    private SimNode anyNode() {
        return simulation.nodes().get(simulation.world().upTo(Simulation.NODES));
    }
}
