package io.carillon.simulation.work;

import static io.carillon.simulation.work.SimWorker.FOREVER;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.carillon.config.node.WorkQueueConfig.Strategy;
import io.carillon.mqtt.packet.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Workers that are added, replaced and removed. */
@Tag("slow")
class WorkerScalingTest {
    private final Bench bench = new Bench();

    @ParameterizedTest
    @EnumSource
    void twentyWorkersDoEighteenTimesTheWorkOfOne(Strategy strategy) {
        for (int bytes : List.of(1_000, 500_000)) {
            for (int inflight : List.of(1, 64)) {
                double ratio =
                        busyWorkers(strategy, 20, bytes, inflight)
                                / busyWorkers(strategy, 1, bytes, inflight);
                assertTrue(ratio >= 18, bytes + " bytes, maxInflight " + inflight + ": " + ratio);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void aWorkerThatResubscribesKeepsOneWindowAndItsTimeout(int partitions) {
        bench.partitions = partitions;
        bench.inflight = 8;
        bench.timeoutMillis = 3_000;
        bench.start(false);
        bench.publish(20, 20, 100);
        SimWorker worker = bench.worker().taking(1_000);
        bench.await(() -> worker.open.size() == 8);

        for (int second = 0; second < 12; second++) {
            if (second == 0 || second == 3) {
                worker.resubscribe();
            }
            bench.run(1_000);
            assertTrue(worker.open.size() <= 8, worker.open.size() + " open jobs");
        }
        bench.awaitFinished(20);

        assertNull(worker.disconnect);
        assertEquals(20, worker.received.size());
    }

    @Test
    void afterALeaderChangeAJobIsNotTimedWhileThoseOfAFormerSubscriptionRun() {
        bench.inflight = 12;
        bench.timeoutMillis = 3_000;
        bench.start(true);
        bench.publish(8, 8, 100);
        SimWorker worker = bench.worker().taking(1_000);
        bench.await(() -> worker.open.size() == 8);
        worker.resubscribe();
        bench.run(200);
        bench.publish(2, 2, 100);
        bench.await(() -> worker.received.size() == 10);

        bench.transferLeader();
        bench.run(12_000);

        assertNull(worker.disconnect);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void aWorkerThatPausesDuringALeaderChangeKeepsOneWindowAndItsTimeout(int partitions) {
        bench.partitions = partitions;
        bench.inflight = 8;
        bench.timeoutMillis = 3_000;
        bench.start(true);
        bench.publish(20, 20, 100);
        SimWorker worker = bench.worker().taking(1_000);
        bench.await(() -> worker.open.size() == 8);

        worker.pause();
        bench.run(100);
        bench.transferLeader();
        bench.run(1_000);
        worker.resume();
        for (int second = 0; second < 12; second++) {
            bench.run(1_000);
            assertTrue(worker.open.size() <= 8, worker.open.size() + " open jobs");
        }
        bench.awaitFinished(20);

        assertNull(worker.disconnect);
    }

    /** The average number of workers with a job of 100 ms, which is proportional to throughput. */
    private static double busyWorkers(Strategy strategy, int count, int bytes, int inflight) {
        Bench bench = new Bench();
        bench.strategy = strategy;
        bench.inflight = inflight;
        bench.stepMillis = 1;
        bench.settings.put("node.eventLoops", 1);
        bench.start(false);
        bench.publish(count * (bytes > 1_000 ? 7 : 200), 20, bytes);
        List<SimWorker> workers = bench.workers(count, 100);
        bench.run(200);
        double busy = 0;
        for (int millis = 0; millis < 400; millis++) {
            bench.run(1);
            busy += workers.stream().filter(each -> !each.open.isEmpty()).count();
        }
        return busy / 400;
    }

    @ParameterizedTest
    @CsvSource({
        "ROUND_ROBIN, 1, 5",
        "LEAST_LOADED, 4, 3",
        "STICKY_TOPIC, 1, 5",
        "STICKY_PUBLISHER, 4, 3"
    })
    void aLostWorkerCostsOnlyItsShare(Strategy strategy, int partitions, int deliveries) {
        bench.strategy = strategy;
        bench.partitions = partitions;
        bench.deliveries = deliveries;
        bench.stepMillis = 10;
        bench.start(false);
        bench.publish(3_000, 100, 4);
        bench.workers(3, 2_000).forEach(each -> each.concurrent = true);
        bench.run(5_000);
        int before = finishedInTenSeconds();
        bench.workers.getFirst().quit();
        int after = finishedInTenSeconds();

        assertTrue(before > 900 && after > before * 0.6, before + ", then " + after);
    }

    private int finishedInTenSeconds() {
        int before = bench.finished.size();
        bench.run(10_000);
        return bench.finished.size() - before;
    }

    @Test
    void theFirstWorkerLeavesStickyKeysToThoseThatFollow() {
        bench.strategy = Strategy.STICKY_TOPIC;
        bench.start(false);
        bench.publish(200, 8, 4);
        bench.worker().taking(FOREVER);
        bench.run(500);
        bench.workers(3, FOREVER);
        bench.run(100);

        bench.workers.forEach(each -> assertEquals(1, each.open.size()));
    }

    @Test
    void largeJobsFillAWindow() {
        bench.inflight = 10;
        bench.start(false);
        bench.publish(12, 1, 500_000);
        SimWorker worker = bench.worker().taking(FOREVER);
        bench.run(3_000);
        assertEquals(10, worker.open.size());
    }

    @Test
    void stickyKeysMoveToNewWorkersInOrder() {
        bench.strategy = Strategy.STICKY_TOPIC;
        bench.start(false);
        bench.publish(2_000, 20, 4);
        SimWorker first = bench.worker().taking(10);
        bench.run(1_000);
        bench.workers(3, 10);
        bench.awaitFinished(1_000);
        first.stop();
        bench.awaitFinished(2_000);
        bench.workers.forEach(each -> assertTrue(each.received.size() > 300));
        int[] next = new int[20];
        bench.finished.forEach(number -> assertEquals(next[number % 20]++, number / 20));
    }

    @ParameterizedTest
    @ValueSource(ints = {7, 6_000})
    void stickyKeysStayWhileTheWorkersDo(int keys) {
        bench.strategy = Strategy.STICKY_PUBLISHER;
        bench.start(false);
        bench.workers(3, 0);
        for (int round = 1; round <= 2; round++) {
            bench.run(2_000);
            bench.publish(keys, keys, 4);
            bench.awaitFinished(round * keys);
        }
        assertEquals(
                keys,
                bench.workers.stream()
                        .mapToLong(
                                each ->
                                        each.numbers().stream()
                                                .map(number -> number % keys)
                                                .distinct()
                                                .count())
                        .sum());
    }

    @Test
    void aStickyKeyWithALongBacklogDoesNotHoldUpAnother() {
        bench.strategy = Strategy.STICKY_TOPIC;
        bench.start(false);
        bench.publish(5_000, 1, 1_000);
        bench.offer("q/other", 4, Message.NEVER);
        bench.workers(2, 100);
        bench.run(500);
        assertTrue(bench.finished.contains(5_000));
    }

    @Test
    void jobsThatAStoppingWorkerHandsBackHaveNotFailed() {
        bench.deliveries = 1;
        bench.start(false);
        bench.publish(1);
        SimWorker leaving = bench.worker().taking(FOREVER);
        bench.run(100);
        leaving.stop();
        SimWorker next = bench.worker();
        bench.run(2_000);
        assertEquals(List.of(), next.counts());
        leaving.quit();
        bench.awaitFinished(1);
        assertEquals(List.of(1), next.counts());
    }

    @ParameterizedTest
    @EnumSource(names = {"ROUND_ROBIN", "STICKY_TOPIC"})
    void aRedeploymentRepeatsNoJob(Strategy strategy) {
        bench.strategy = strategy;
        bench.start(true);
        bench.publish(3_000, 40, 4);
        List<SimWorker> fleet = bench.workers(4, 10);
        for (int round = 0; round < 5; round++) {
            bench.run(300);
            fleet.forEach(SimWorker::stop);
            fleet = bench.workers(4, 10);
        }
        bench.await(() -> bench.status().messages() == 0);
        assertEquals(3_000, bench.finished.size());
        assertEquals(3_000, bench.workers.stream().mapToInt(each -> each.received.size()).sum());
        assertEquals(4, bench.status().workers());
    }

    @ParameterizedTest
    @EnumSource(names = {"ROUND_ROBIN", "STICKY_TOPIC"})
    void onlyPoisonJobsDieDuringScalingARedeploymentAndAFailover(Strategy strategy) {
        bench.strategy = strategy;
        bench.inflight = 16;
        bench.start(true);
        bench.publish(20_000, 100, 4);
        List<Integer> poison = IntStream.range(0, 10).mapToObj(i -> 500 + i * 1_999).toList();
        List<SimWorker> fleet = new ArrayList<>(fragile(2, poison));
        bench.awaitFinished(1_000);
        fleet.addAll(fragile(18, poison));
        bench.awaitFinished(4_000);
        fleet.forEach(SimWorker::stop);
        fleet = fragile(20, poison);
        bench.awaitFinished(8_500);
        bench.nodes.crash(bench.leader());
        bench.awaitFinished(17_000);
        fleet.subList(2, 20).forEach(SimWorker::stop);
        bench.await(() -> bench.status().messages() == 0);
        assertEquals(19_990, bench.finished.stream().distinct().count());
        assertEquals(poison, bench.deadLetters());
    }

    private List<SimWorker> fragile(int count, List<Integer> poison) {
        List<SimWorker> workers = bench.workers(count, 4);
        for (int i = 0; i < count; i++) {
            workers.get(i).poison = poison::contains;
            workers.get(i).concurrent = i % 2 == 0;
        }
        return workers;
    }
}
