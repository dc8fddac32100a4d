package io.carillon.simulation.replay;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Readers get each message once and in order while their stream gains partitions. */
final class StreamGrowthTest {

    private static final String ALL = "$stream/s/#";

    @Test
    void liveOfflineAndNewReadersFollowTwoSteps() {
        ReplayBench bench = new ReplayBench(true);
        SimReader live = bench.reader(false);
        SimReader offline = bench.reader(true);
        live.subscribe(ALL, "earliest");
        offline.subscribe(ALL, "earliest");
        offline.disconnect();
        bench.grow(7);
        bench.grow(16);
        int count = 0;
        for (; bench.layout().isGrowing(); count += 7) {
            assertTrue(count < 2_000, "the growth does not end");
            bench.publish(7);
            bench.run(200);
        }
        live.expect(0, count);
        offline.connect(1).expect(0, count);
        SimReader fresh = bench.reader(false);
        fresh.subscribe(ALL, "earliest");
        fresh.expect(0, count);
    }

    @Test
    void aStreamInTheConfigurationFileKeepsItsMessages() {
        ReplayBench bench =
                new ReplayBench(
                        false, Map.of("streams.f.filter", "d/#", "streams.f.partitions", "2"));
        bench.publish(14);
        restartWith(bench, 8);
        bench.publish(14);
        SimReader reader = bench.reader(false);
        reader.subscribe("$stream/f/#", "earliest");
        reader.expect(0, 28);
    }

    @Test
    void streamsThatAChangedFileLeavesUnderOneNameGrowSeparately() {
        ReplayBench bench =
                new ReplayBench(
                        false, Map.of("streams.f.filter", "d/#", "streams.f.partitions", "8"));
        bench.publish(7);
        restartWith(bench, 2);
        bench.publish(7);
        restartWith(bench, 4);
        SimReader second = bench.reader(false);
        second.subscribe("$stream/f/#", "earliest");
        second.expect(7, 14);
        second.disconnect();
        restartWith(bench, 16);
        SimReader first = bench.reader(false);
        first.subscribe("$stream/f/#", "earliest");
        first.expect(0, 7);
    }

    private static void restartWith(ReplayBench bench, int partitions) {
        bench.run(2_000);
        bench.nodes.crash(0);
        bench.nodes.machine(0).set("streams.f.partitions", Integer.toString(partitions));
        bench.nodes.restart(0);
        bench.await(
                () ->
                        bench.nodes
                                        .node(0)
                                        .shards()
                                        .features()
                                        .streams()
                                        .find("f")
                                        .layout()
                                        .routedCount()
                                == partitions);
    }

    @Test
    void aSealBeyondTheRestoredMessagesIsRenewed() {
        ReplayBench bench = new ReplayBench(false);
        bench.publish(7);
        bench.await(
                bench.nodes
                                .node(0)
                                .shards()
                                .features()
                                .streams()
                                .layouts()
                                .update(
                                        bench.layout().id(),
                                        layout ->
                                                layout.growingTo(16)
                                                        .routedBy(16)
                                                        .sealedAt(List.of(99L, 99L, 99L, 99L)))
                        ::isDone);
        bench.publish(7);
        SimReader reader = bench.reader(false);
        reader.subscribe(ALL, "earliest");
        reader.expect(0, 14);
    }

    @Test
    void anEarlierPositionFollowsItsTopicThroughACrashBeforeTheSeal() {
        ReplayBench bench = new ReplayBench(false);
        SimReader first = bench.reader(false);
        first.subscribe("$stream/s/d/1", "earliest");
        bench.publish("d/1");
        bench.await(() -> !first.received.isEmpty());
        String position = first.received.getFirst().message().properties().find("stream-position");
        bench.publish("d/1");
        bench.grow(64);
        bench.await(() -> bench.layout().awaitsSeal());
        assertTrue(bench.layout().partitionOf("d/1") >= 4);
        bench.publish("d/1");
        bench.run(1_000);
        assertEquals(2, first.received.size(), "an added partition waits for the seal");
        first.disconnect();
        bench.nodes.crash(0);
        bench.nodes.restart(0);
        SimReader second = bench.reader(false);
        second.subscribe("$stream/s/d/1", position);
        second.expect(1, 3);
    }
}
