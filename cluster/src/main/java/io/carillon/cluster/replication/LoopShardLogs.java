package io.carillon.cluster.replication;

import io.carillon.loop.Loop;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/** The shard logs of the shards on one loop, which are told in one task what was committed. */
final class LoopShardLogs<R> {

    private record Commit<R>(ShardLog<R> shardLog, ShardLog.Progress upTo) {}

    private final Loop loop;
    private final List<ShardLog<R>> shardLogs = new CopyOnWriteArrayList<>();

    LoopShardLogs(Loop loop) {
        this.loop = loop;
    }

    Loop loop() {
        return loop;
    }

    void add(ShardLog<R> shardLog) {
        shardLogs.add(shardLog);
    }

    /**
     * The task that tells the machines, once it is durable, that what is written by now is
     * committed; null if all that was asked for before. On the committer.
     */
    @Nullable Runnable deliveryOfWritten() {
        List<Commit<R>> commits = new ArrayList<>(shardLogs.size());
        for (ShardLog<R> shardLog : shardLogs) {
            ShardLog.Progress written = shardLog.written();
            if (shardLog.offerToCommit(written)) {
                commits.add(new Commit<>(shardLog, written));
            }
        }
        return commits.isEmpty()
                ? null
                : () -> commits.forEach(commit -> commit.shardLog().commit(commit.upTo()));
    }

    /** Writes the open batches. On the loop. */
    void writeOpen() {
        for (ShardLog<R> shardLog : shardLogs) {
            try {
                shardLog.write();
            } catch (RuntimeException e) {
                return; // all are told
            }
        }
    }

    /** On the loop. */
    void stop(String reason) {
        shardLogs.forEach(shardLog -> shardLog.stop(reason));
    }
}
