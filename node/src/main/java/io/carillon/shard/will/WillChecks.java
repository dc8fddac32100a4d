package io.carillon.shard.will;

import io.carillon.mqtt.packet.Will;
import io.carillon.record.Author;
import io.carillon.record.SessionRow;
import io.carillon.shard.api.PublishRights;
import io.carillon.shard.state.ShardContext;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * Authorizes wills, which may take a read of the author's account. The client's next connection
 * waits for it, so that the will does not follow that connection's messages. On the shard's loop.
 */
final class WillChecks {
    enum Result {
        ALLOWED,
        DENIED,
        UNKNOWN
    }

    /** The wills of a failed node must leave room for logins in the metadata store. */
    private static final int READS_MAX = 64;

    /** Further wills get {@link Result#UNKNOWN}. */
    private static final int QUEUED_MAX = 16_384;

    private record Check(SessionRow row, Will will, Consumer<Result> then, Pending pending) {}

    private final Queue<Check> queued = new ArrayDeque<>();
    private final Map<String, Pending> byClient = new HashMap<>();

    private final ShardContext shard;
    private int reads;

    private static final class Pending {
        int checks;
        Runnable next = () -> {};
    }

    WillChecks(ShardContext shard) {
        this.shard = shard;
    }

    void check(SessionRow row, Will will, Consumer<Result> then) {
        if (queued.size() >= QUEUED_MAX) {
            then.accept(Result.UNKNOWN);
            return;
        }
        Pending pending = byClient.computeIfAbsent(row.clientId(), _ -> new Pending());
        pending.checks++;
        queued.add(new Check(row, will, then, pending));
        startQueued();
    }

    private void startQueued() {
        while (reads < READS_MAX && !queued.isEmpty()) {
            Check check = queued.remove();
            CompletableFuture<Result> result = authorize(check.row(), check.will());
            if (result.isDone()) {
                finish(check, result.join());
            } else {
                reads++;
                var _ = result.thenAccept(known -> shard.later(() -> read(check, known)));
            }
        }
    }

    private void read(Check check, Result result) {
        reads--;
        try {
            finish(check, result);
        } finally {
            startQueued();
        }
    }

    private CompletableFuture<Result> authorize(SessionRow row, Will will) {
        return shard.rights()
                .mayPublish(
                        will.delaySeconds() == 0
                                ? PublishRights.Kind.WILL
                                : PublishRights.Kind.DELAYED,
                        new Author(row.clientId(), row.principal()),
                        shard.settings().features().delayed().finalTopic(will.message().topic()),
                        will.qos(),
                        will.retain())
                .thenApply(allowed -> allowed ? Result.ALLOWED : Result.DENIED)
                .exceptionally(_ -> Result.UNKNOWN);
    }

    private void finish(Check check, Result result) {
        Pending pending = check.pending();
        try {
            check.then().accept(result);
        } finally {
            if (--pending.checks == 0) {
                byClient.remove(check.row().clientId());
                pending.next.run();
            }
        }
    }

    /** Only the latest task of a client runs: its connection has replaced the earlier ones. */
    void afterChecks(String clientId, Runnable task) {
        Pending pending = byClient.get(clientId);
        if (pending == null) {
            task.run();
        } else {
            pending.next = task;
        }
    }
}
