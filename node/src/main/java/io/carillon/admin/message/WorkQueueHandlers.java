package io.carillon.admin.message;

import com.google.rpc.Code;
import io.carillon.admin.reply.Await;
import io.carillon.admin.reply.Handlers;
import io.carillon.api.Refused;
import io.carillon.api.v1.ListWorkQueuesRequest;
import io.carillon.api.v1.ListWorkQueuesResponse;
import io.carillon.api.v1.ReplayWorkQueueRequest;
import io.carillon.api.v1.ReplayWorkQueueResponse;
import io.carillon.api.v1.WorkQueue;
import io.carillon.config.node.WorkQueueConfig;
import io.carillon.config.schema.Types;
import io.carillon.shard.DeadLetterQueues;
import io.carillon.shard.DeadLetterQueues.Progress;
import io.carillon.shard.Shards;
import io.carillon.shard.api.WorkQueueSpec;
import io.carillon.shard.api.WorkQueueStatus;
import java.util.concurrent.TimeUnit;

/**
 * Describes this node's work queues, and replays the dead letters of those that it leads. Blocks.
 */
record WorkQueueHandlers(String node, Shards shards) {
    private static final long REPLAY_NANOS_MAX = TimeUnit.SECONDS.toNanos(2);

    void register(Handlers handlers) {
        handlers.on(
                ListWorkQueuesRequest.class,
                _ ->
                        ListWorkQueuesResponse.newBuilder()
                                .addAllQueues(
                                        shards.features().workQueues().all().stream()
                                                .map(this::describe)
                                                .toList())
                                .build());
        handlers.on(ReplayWorkQueueRequest.class, request -> replay(find(request.getName())));
    }

    private WorkQueue describe(WorkQueueSpec spec) {
        WorkQueue.Builder queue =
                WorkQueue.newBuilder()
                        .setName(spec.name())
                        .setFilter("$share/" + spec.name() + "/" + spec.config().filter())
                        .setStrategy(
                                Types.choice(WorkQueueConfig.Strategy.class)
                                        .format(spec.config().strategy()))
                        .setClientId(spec.queueId())
                        .setDeadLetterClientId(spec.deadLetterId());
        WorkQueueStatus status = shards.metrics().workQueues.get(spec.name());
        if (status != null) {
            queue.setNode(node)
                    .setWorkers(status.workers())
                    .setMessages(status.messages())
                    .setBytes(status.bytes())
                    .setInFlight(status.inFlight())
                    .setOldestAgeSeconds(status.oldestAgeSeconds())
                    .setDeadLetters(status.deadLetters());
        }
        return queue.build();
    }

    private WorkQueueSpec find(String name) throws Refused {
        return shards.features().workQueues().all().stream()
                .filter(spec -> spec.name().equals(name))
                .findFirst()
                .orElseThrow(
                        () ->
                                new Refused(
                                        Code.NOT_FOUND,
                                        "there is no work queue "
                                                + name
                                                + "; see carillonctl work-queue list"));
    }

    /** Stops at the present end, since a replayed message may fail again at once. */
    private ReplayWorkQueueResponse replay(WorkQueueSpec spec) throws Refused {
        long start = System.nanoTime();
        DeadLetterQueues letters = new DeadLetterQueues(shards);
        long end = Await.answer(letters.endSeq(spec.queueId()));
        long total = 0;
        Progress step = new Progress(0, 0, false);
        do {
            step = Await.answer(letters.replay(spec.queueId(), step.nextSeq(), end, false));
            total += step.count();
        } while (step.nextSeq() < end
                && !step.blocked()
                && System.nanoTime() - start < REPLAY_NANOS_MAX);
        return ReplayWorkQueueResponse.newBuilder()
                .setMessages(total)
                .setMore(step.nextSeq() < end)
                .build();
    }
}
