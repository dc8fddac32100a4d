package io.carillon.node.cluster.leaders;

import io.carillon.cluster.ShardId;
import io.carillon.cluster.Voter;
import io.carillon.cluster.ownership.founding.BootstrapRecord;
import io.carillon.cluster.replication.raft.RaftLog;
import io.carillon.cluster.replication.raft.group.GroupConfiguration;
import io.carillon.loop.Loop;
import io.carillon.shard.Shards;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Opens the shards that this node has replicas of. On the cluster loop. */
public final class ShardOpener {
    private static final Logger LOG = LoggerFactory.getLogger("io.carillon.node.cluster");

    private final Voter self;
    private final RaftLog<?> log;
    private final Shards shards;
    private final Loop loop;
    private final Consumer<Throwable> failed;
    private final AtomicBoolean warm = new AtomicBoolean();

    /** Those that are being opened: the log asks for them until they are. */
    private final Set<ShardId> opening = new HashSet<>();

    /** Those that the log asked for: not to be opened again when the bootstrap record is known. */
    private final Set<ShardId> early = new HashSet<>();

    /**
     * Opens nothing yet.
     *
     * @param failed told why a shard can't be opened; on any thread
     */
    public ShardOpener(
            Voter self, RaftLog<?> log, Shards shards, Loop loop, Consumer<Throwable> failed) {
        this.self = self;
        this.log = log;
        this.shards = shards;
        this.loop = loop;
        this.failed = failed;
    }

    /** Opens those that the cluster was founded with, or the store knows better of. */
    public void founded(BootstrapRecord bootstrapRecord) {
        for (int i = 0; i < bootstrapRecord.shards(); i++) {
            ShardId shard = new ShardId(i);
            GroupConfiguration first =
                    new GroupConfiguration(
                            BootstrapRecord.GENERATION, bootstrapRecord.map().voters().get(i));
            boolean founds = log.generation(shard) == null && first.voters().contains(self);
            if (founds) {
                log.place(shard, first);
            }
            if ((founds || log.holds(shard)) && !early.contains(shard)) {
                opening.add(shard);
                watch(
                        shard,
                        founds ? open(shard) : log.prefetch(shard).thenCompose(_ -> reopen(shard)));
            }
        }
        shards.begin();
    }

    /** A replica is to be here from now on. */
    public void assigned(ShardId shard, GroupConfiguration generation) {
        log.place(shard, generation);
        if (opening.add(shard)) {
            early.add(shard);
            watch(shard, open(shard));
        }
    }

    private CompletableFuture<Void> open(ShardId shard) {
        return shards.open(shard.number());
    }

    private CompletableFuture<Void> reopen(ShardId shard) {
        return open(shard)
                .thenRun(
                        () -> {
                            if (!warm.getAndSet(true)) {
                                shards.warmUp(shard.number());
                            }
                        });
    }

    private void watch(ShardId shard, CompletableFuture<Void> opened) {
        opened.whenComplete((_, _) -> loop.execute(() -> opening.remove(shard)))
                .exceptionally(
                        failure -> {
                            LOG.error("{} can't be opened", shard, failure);
                            failed.accept(failure);
                            return null;
                        });
    }
}
