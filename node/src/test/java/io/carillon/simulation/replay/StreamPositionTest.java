package io.carillon.simulation.replay;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.carillon.shard.Shards;
import io.carillon.simulation.Testbed;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Readers at QoS 2 get each message once, whatever happens to their sessions and nodes. */
final class StreamPositionTest {
    private static final String ALL = "$stream/s/#";

    @Test
    void anOfflineReaderIsOnlyAPosition() {
        ReplayBench bench = new ReplayBench(false);
        bench.publish(5);
        SimReader reader = bench.reader(true);
        reader.subscribe(ALL, "latest");
        restart(bench); // SUBACK has promised the position
        bench.publish(5);
        reader.connect(0).expect(5, 10);
        reader.disconnect();
        bench.await(() -> bench.nodes.node(0).shards().metrics().sessionsEvicted.get() == 1);
        bench.publish(300);
        assertEquals(5, bench.nodes.node(0).shards().metrics().queues.entered.sum());
        reader.connect(0).subscribe(ALL, "latest");
        reader.expect(10, 310);
    }

    @Test
    void crashesDuringAReplay() {
        ReplayBench bench = new ReplayBench(false);
        bench.publish(1_000);
        SimReader reader = bench.reader(true);
        for (int count : new int[] {1, 130, 257, 600, 990}) {
            reader.subscribe(ALL, "earliest");
            bench.await(() -> reader.received.size() >= count);
            restart(bench);
            reader.connect(0);
        }
        reader.expect(0, 1_000);
    }

    @Test
    void leaderChangesDuringAReplay() {
        ReplayBench bench = new ReplayBench(true);
        List<SimReader> readers = List.of(bench.reader(true), bench.reader(false));
        SimReader persistent = readers.getFirst();
        int shard = Shards.number(persistent.id, Testbed.SHARDS);
        bench.publish(900);
        bench.nodes.transfer(shard, 2);
        bench.await(() -> bench.nodes.leaderOf(shard) == 2);
        readers.forEach(each -> each.subscribe(ALL, "earliest"));
        bench.await(() -> persistent.received.size() > 50);
        bench.nodes.transfer(shard, 1);
        bench.await(() -> bench.nodes.leaderOf(shard) == 1 && persistent.received.size() > 200);
        bench.nodes.crash(1);
        bench.run(6_000);
        bench.publish(100);
        readers.forEach(each -> each.expect(0, 1_000));
    }

    private static void restart(ReplayBench bench) {
        bench.nodes.crash(0);
        bench.nodes.restart(0);
    }
}
