package io.carillon.api.server;

import com.google.protobuf.ByteString;
import io.carillon.api.BrokerControl;
import io.carillon.api.MessageFeed;
import io.carillon.api.Refused;
import io.carillon.api.v1.BrowseTopicsRequest;
import io.carillon.api.v1.BrowseTopicsResponse;
import io.carillon.api.v1.Message;
import io.carillon.api.v1.SubscribeEvent;
import io.carillon.api.v1.TopicServiceGrpc.TopicServiceImplBase;
import io.carillon.api.v1.TopicUpdates;
import io.carillon.api.v1.WatchTopicsRequest;
import io.grpc.stub.StreamObserver;
import java.util.concurrent.TimeUnit;

/** Serves the topic tree. It keeps no state and has no subscription between calls. */
final class TopicApi extends TopicServiceImplBase {
    private static final int PREVIEW_BYTES = 1_024;
    private static final long INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    private final NodeFanOut nodes;
    private final BrokerControl control;

    TopicApi(NodeFanOut nodes, BrokerControl control) {
        this.nodes = nodes;
        this.control = control;
    }

    @Override
    public void browseTopics(
            BrowseTopicsRequest request, StreamObserver<BrowseTopicsResponse> caller) {
        Reply.one(caller, () -> new TopicPage(request).read(nodes));
    }

    @Override
    public void watchTopics(WatchTopicsRequest request, StreamObserver<TopicUpdates> caller) {
        Reply.many(caller, stream -> watch(request, stream));
    }

    private void watch(WatchTopicsRequest request, AnswerStream<TopicUpdates> stream)
            throws Refused, InterruptedException {
        LastValues values = new LastValues(request.getPayloads());
        try (MessageFeed feed =
                control.subscribe(request.getFilter().isEmpty() ? "#" : request.getFilter())) {
            while (true) {
                stream.send(values.drain());
                SubscribeEvent event = feed.next();
                long end = System.nanoTime() + INTERVAL_NANOS;
                while (event != null) {
                    long now = System.nanoTime();
                    values.add(event, now);
                    event = end - now > 0 ? feed.poll(end - now) : null;
                }
            }
        }
    }

    /** Copies the start of the payload, so that the rest can be collected. */
    static Message preview(Message message, boolean payload) {
        int length = payload ? Math.min(PREVIEW_BYTES, message.getPayload().size()) : 0;
        return Message.newBuilder()
                .setTopic(message.getTopic())
                .setQos(message.getQos())
                .setRetain(message.getRetain())
                .setPublisher(message.getPublisher())
                .setPayloadBytes(message.getPayloadBytes())
                .setPayload(
                        ByteString.copyFrom(message.getPayload().asReadOnlyByteBuffer(), length))
                .build();
    }
}
