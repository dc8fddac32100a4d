package io.carillon.node;

import com.google.protobuf.InvalidProtocolBufferException;
import io.carillon.admin.OtherNodes;
import io.carillon.api.between.NodeAnswer;
import io.carillon.api.between.NodeQuestion;
import io.carillon.api.v1.ListSinksRequest;
import io.carillon.api.v1.Sink;
import io.carillon.config.CarillonConfig;
import io.carillon.delivery.MessageRouter;
import io.carillon.loop.AnyThread;
import io.carillon.mqtt.packet.ReasonCode;
import io.carillon.shard.SinkQueues;
import io.carillon.shard.api.Publication;
import io.carillon.sink.SinkHost;
import io.carillon.sink.SinkStatus;
import io.carillon.sink.Sinks;
import io.carillon.topic.TopicTrie;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * The broker, as its sinks use it.
 *
 * @param othersAnswer false without the admin API, by which nodes ask each other
 */
@AnyThread
record SinkHostAdapter(
        TopicTrie trie, MessageRouter router, OtherNodes others, boolean othersAnswer)
        implements SinkHost {
    private static final long ASK_MILLIS = 1_000;

    /** How long a node's start waits for the queues of its sinks. */
    private static final long ENROL_MILLIS_MAX = 10_000;

    /**
     * Starts the sinks.
     *
     * @return begins the wait until their queues are there, so that nothing acknowledged passes
     *     them by
     */
    static Supplier<CompletableFuture<Void>> start(
            CarillonConfig config,
            Core core,
            Map<String, SinkStatus> statuses,
            ShutdownStack parts) {
        SinkHost host =
                new SinkHostAdapter(
                        core.trie(),
                        core.messages(),
                        core.deployment().others(),
                        config.admin().enabled());
        Sinks sinks =
                parts.add(
                        "sinks",
                        Sinks.start(
                                config.sinks().values(),
                                statuses,
                                new SinkQueues(core.shards()),
                                host,
                                core.time()));
        core.readiness().notReady("sinks", "the queues of the sinks are being made");
        return () ->
                sinks.enrolled(ENROL_MILLIS_MAX).thenRun(() -> core.readiness().ready("sinks"));
    }

    @Override
    public CompletableFuture<ReasonCode> publish(Publication publication) {
        CompletableFuture<ReasonCode> stored = new CompletableFuture<>();
        ReasonCode outcome =
                router.publish(
                        publication, trie.match(publication.message().topic()), stored::complete);
        return outcome == null ? stored : CompletableFuture.completedFuture(outcome);
    }

    @Override
    public Optional<Map<String, Integer>> queuesElsewhere() {
        if (!othersAnswer) {
            return Optional.empty();
        }
        byte[] question =
                NodeQuestion.newBuilder()
                        .setListSinks(ListSinksRequest.getDefaultInstance())
                        .build()
                        .toByteArray();
        Map<String, Integer> queues = new HashMap<>();
        for (String node : others.names()) {
            byte[] answer =
                    others.ask(node, question, ASK_MILLIS)
                            .completeOnTimeout(new byte[0], ASK_MILLIS, TimeUnit.MILLISECONDS)
                            .exceptionally(_ -> new byte[0])
                            .join();
            for (Sink sink : sinks(answer)) {
                sink.getQueuesList()
                        .forEach(queue -> queues.put(queue.getClientId(), queue.getParallel()));
            }
        }
        return Optional.of(queues);
    }

    private static List<Sink> sinks(byte[] answer) {
        try {
            return NodeAnswer.parseFrom(answer).getSinks().getSinksList();
        } catch (InvalidProtocolBufferException e) {
            return List.of();
        }
    }
}
