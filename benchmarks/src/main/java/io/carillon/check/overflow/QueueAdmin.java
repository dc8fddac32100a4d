package io.carillon.check.overflow;

import com.google.protobuf.Struct;
import com.google.protobuf.Value;
import io.carillon.api.v1.ConnectorServiceGrpc;
import io.carillon.api.v1.DeadLetterSelection;
import io.carillon.api.v1.DeleteConnectorRequest;
import io.carillon.api.v1.ListWorkQueuesRequest;
import io.carillon.api.v1.PutConnectorRequest;
import io.carillon.api.v1.PutUserRequest;
import io.carillon.api.v1.ReplayWorkQueueRequest;
import io.carillon.api.v1.SinkServiceGrpc;
import io.carillon.api.v1.UserServiceGrpc;
import io.carillon.api.v1.WorkQueueServiceGrpc;
import io.carillon.check.access.AccessAdmin;
import io.carillon.check.history.Event;
import io.carillon.check.history.SmallQueue;
import io.carillon.check.load.LoadContext;
import io.carillon.testing.HarnessException;
import io.grpc.Channel;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.AbstractStub;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;

/** Creates and deletes the small queues, and replays their dead letters. Blocks. */
record QueueAdmin(LoadContext context, AccessAdmin admin) {
    /** Of the work queue, the sink, the client class and its user. */
    static final String NAME = "undersized";

    static final int CAPACITY = 20;

    private static final int TIMEOUT_SECONDS = 8;
    private static final int ATTEMPTS = 30;

    /** Outside the run's other topics, so that these queues reject no other message. */
    static String topic(SmallQueue queue) {
        return NAME + "/" + queue.label();
    }

    /** Returns the secret of the user whose session queue is small. */
    String create(String sinkUrl) throws InterruptedException {
        PutConnectorRequest workQueue =
                definition(
                        Map.of(
                                "filter",
                                topic(SmallQueue.WORK_QUEUE),
                                "maxMessages",
                                CAPACITY,
                                "ackTimeout",
                                "20s"));
        PutConnectorRequest sink =
                definition(
                        Map.of(
                                "topics",
                                topic(SmallQueue.SINK),
                                "queue.maxMessages",
                                CAPACITY,
                                "deadLetterQueue.maxMessages",
                                CAPACITY,
                                "timeout",
                                "2s",
                                "maxRetryDelay",
                                "1s",
                                "http.url",
                                sinkUrl));
        retry(
                channel -> connectors(channel).putWorkQueue(workQueue),
                change -> change.getPendingNodesCount() == 0);
        retry(
                channel -> connectors(channel).putSink(sink),
                change -> change.getPendingNodesCount() == 0);
        retry(
                channel ->
                        timed(WorkQueueServiceGrpc.newBlockingStub(channel))
                                .listWorkQueues(ListWorkQueuesRequest.getDefaultInstance()),
                list -> list.getQueuesList().stream().noneMatch(each -> each.getNode().isEmpty()));
        PutUserRequest user =
                PutUserRequest.newBuilder().setName(NAME).setGenerateSecret(true).build();
        return retry(
                        channel -> timed(UserServiceGrpc.newBlockingStub(channel)).putUser(user),
                        _ -> true)
                .getSecret();
    }

    private static PutConnectorRequest definition(Map<String, Object> keys) {
        Struct.Builder config = Struct.newBuilder();
        keys.forEach(
                (key, value) ->
                        config.putFields(
                                key, Value.newBuilder().setStringValue(value.toString()).build()));
        return PutConnectorRequest.newBuilder().setName(NAME).setConfig(config).build();
    }

    void replayDeadLetters() {
        replay(
                SmallQueue.WORK_QUEUE,
                channel ->
                        timed(WorkQueueServiceGrpc.newBlockingStub(channel))
                                .replayWorkQueue(
                                        ReplayWorkQueueRequest.newBuilder().setName(NAME).build())
                                .getMessages());
        replay(
                SmallQueue.SINK,
                channel ->
                        timed(SinkServiceGrpc.newBlockingStub(channel))
                                .replayDeadLetters(
                                        DeadLetterSelection.newBuilder().setName(NAME).build())
                                .getMessages());
    }

    private void replay(SmallQueue queue, Function<Channel, Long> request) {
        try {
            long count = call(request);
            if (count > 0) {
                context.record(new Event.DeadLettersReplayed(context.nanos(), queue, count));
            }
        } catch (StatusRuntimeException _) {
            // Expected during a fault, or while the queue is full. The next replay gets them.
        }
    }

    void delete() throws InterruptedException {
        DeleteConnectorRequest request =
                DeleteConnectorRequest.newBuilder().setName(NAME).setForce(true).build();
        retry(channel -> connectors(channel).deleteWorkQueue(request), _ -> true);
        retry(channel -> connectors(channel).deleteSink(request), _ -> true);
    }

    private <T> T retry(Function<Channel, T> request, Predicate<T> done)
            throws InterruptedException {
        String last = "";
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            try {
                T response = call(request);
                if (done.test(response)) {
                    return response;
                }
                last = "the change is not in effect on all nodes";
            } catch (StatusRuntimeException e) {
                last = String.valueOf(e.getMessage());
            }
            TimeUnit.SECONDS.sleep(1);
        }
        throw new HarnessException(
                "cannot manage the small queues: "
                        + last
                        + "; see the nodes' logs, or use --no-small-queues");
    }

    private <T> T call(Function<Channel, T> request) {
        int node = context.brokers().pickRandom(ThreadLocalRandom.current());
        return admin.call(context.brokers().address(node).getAddress(), request);
    }

    private static ConnectorServiceGrpc.ConnectorServiceBlockingStub connectors(Channel channel) {
        return timed(ConnectorServiceGrpc.newBlockingStub(channel));
    }

    private static <S extends AbstractStub<S>> S timed(S stub) {
        return stub.withDeadlineAfter(TIMEOUT_SECONDS, TimeUnit.SECONDS);
    }
}
