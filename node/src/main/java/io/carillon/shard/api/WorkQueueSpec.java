package io.carillon.shard.api;

import io.carillon.config.node.WorkQueueConfig;
import io.carillon.record.Principal;
import java.util.List;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;

/**
 * A declared work queue and its client IDs, which all belong to one shard.
 *
 * @param workerId under which all its workers attach to that shard; no MQTT client can have it
 */
public record WorkQueueSpec(
        WorkQueueConfig config, int shard, String queueId, String deadLetterId, String workerId) {
    /** The owner of a queue's session and of its dead letters. */
    public static final Principal OWNER = Principal.user("$work-queue");

    private static final String WORKER_PREFIX = "\0";

    public static WorkQueueSpec of(WorkQueueConfig config, ToIntFunction<String> shardOf) {
        String queueId = QueueKind.WORK_QUEUE.clientId(config.name());
        int shard = shardOf.applyAsInt(queueId);
        String workerId =
                IntStream.iterate(0, i -> i + 1)
                        .mapToObj(i -> WORKER_PREFIX + config.name() + "/" + i)
                        .filter(id -> shardOf.applyAsInt(id) == shard)
                        .findFirst()
                        .orElseThrow();
        return new WorkQueueSpec(
                config, shard, queueId, DeadLetterSession.clientId(queueId, shardOf), workerId);
    }

    /** The sessions of a queue with that name, declared or not: dead letters first. */
    public static List<String> clientIds(String name, ToIntFunction<String> shardOf) {
        String queueId = QueueKind.WORK_QUEUE.clientId(name);
        return List.of(DeadLetterSession.clientId(queueId, shardOf), queueId);
    }

    public static boolean isWorker(String clientId) {
        return clientId.startsWith(WORKER_PREFIX);
    }

    public List<String> clientIds() {
        return List.of(deadLetterId, queueId);
    }

    public String name() {
        return config.name();
    }
}
