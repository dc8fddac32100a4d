package io.carillon.simulation;

import io.carillon.cluster.replication.LocalLog;
import io.carillon.cluster.replication.LocalLogSettings;
import io.carillon.cluster.replication.SyncPolicy;
import io.carillon.loop.ManualLoop;
import io.carillon.record.ShardRecord;
import io.carillon.shard.store.Spaces;
import io.carillon.storage.memory.MemoryStore;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One simulated node with a local log. */
final class StandaloneTestbed implements Testbed {
    private final World world;
    private MemoryStore disk =
            new MemoryStore(
                    Stream.concat(Spaces.all().stream(), Stream.of(LocalLog.SPACE)).toList());
    private List<ManualLoop> loops = List.of();
    private @Nullable Serving serving;
    private long failuresBefore;

    StandaloneTestbed(long seed, NodeSetup setup) {
        world = new World(seed);
        world.setup = setup;
        world.features = setup.shards().features();
        restart(0);
    }

    @Override
    public InstantSource clock() {
        return world.clock;
    }

    @Override
    public int size() {
        return 1;
    }

    @Override
    public @Nullable Serving node(int number) {
        return serving;
    }

    @Override
    public int leaderOf(int shard) {
        return serving == null ? -1 : 0;
    }

    @Override
    public boolean isReady() {
        return true;
    }

    @Override
    public void step(long millis) {
        if (serving != null) {
            serving.runTurn();
        }
        loops.forEach(ManualLoop::runTurn);
        world.tick(millis);
    }

    @Override
    public void cut(int from, int to) {
        throw new UnsupportedOperationException("a standalone node has no links");
    }

    @Override
    public void crash(int number) {
        failuresBefore = failures();
        loops = List.of();
        serving = null;
        disk = disk.crash(world.upTo(disk.unsyncedBatches() + 1));
    }

    @Override
    public void restart(int number) {
        MemoryStore store = disk;
        ManualLoop committer = new ManualLoop("log", world.clock);
        loops =
                List.of(
                        committer,
                        new ManualLoop("shard-0", world.clock),
                        new ManualLoop("shard-1", world.clock));
        LocalLog<ShardRecord> log =
                LocalLog.create(committer, store, LocalLogSettings.of(new SyncPolicy.Always()));
        Serving started =
                new Serving(
                        world, null, log, _ -> store, committer, loops.subList(1, loops.size()));
        CompletableFuture<Void> opened = started.shards.open();
        while (!opened.isDone()) {
            loops.forEach(ManualLoop::runUntilIdle);
        }
        opened.join();
        started.shards.begin();
        serving = started;
    }

    @Override
    public void transfer(int shard, int to) {
        throw new UnsupportedOperationException("a standalone node leads all shards");
    }

    @Override
    public long failures() {
        return failuresBefore + loops.stream().mapToLong(ManualLoop::failures).sum();
    }
}
