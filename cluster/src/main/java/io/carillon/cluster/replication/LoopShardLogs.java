package io.carillon.cluster.replication;

import io.carillon.loop.Loop;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/** The shard logs on one loop. One task notifies them all of a commit. */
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
     * Returns the task that reports everything written so far as committed, to be run after the
     * sync; or null if nothing new was written. On the committer.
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
                return; // the log has notified all shards
            }
        }
    }

    /** On the loop. */
    void stop(String reason) {
        shardLogs.forEach(shardLog -> shardLog.stop(reason));
    }
}
