package io.carillon.api.server;

import com.google.rpc.Code;
import io.carillon.api.Refused;
import io.carillon.api.v1.Message;
import io.carillon.api.v1.SubscribeEvent;
import io.carillon.api.v1.TopicUpdate;
import io.carillon.api.v1.TopicUpdates;
import io.carillon.timing.RateLimiter;
import java.util.LinkedHashMap;
import java.util.Map;

/** Coalesces the messages of a topic watch to the last one per topic. Not thread-safe. */
final class LastValues {
    static final int TOPICS_MAX = 5_000;
    private static final int BYTES_MAX = 1 << 20;

    // A watch pulls the cluster's traffic to one node, so it ends before that becomes a burden.
    private final RateLimiter messageRate = new RateLimiter(10_000, 30_000, 1);
    private final RateLimiter byteRate = new RateLimiter(16 << 20, 48 << 20, 1);

    private final Map<String, TopicUpdate> updates = new LinkedHashMap<>();
    private final boolean payloads;
    private int bytes;
    private long dropped;

    LastValues(boolean payloads) {
        this.payloads = payloads;
    }

    void add(SubscribeEvent event, long nowNanos) throws Refused {
        Message last = TopicApi.preview(event.getMessage(), payloads);
        if (messageRate.borrow(1 + event.getDropped(), nowNanos) > 0
                || byteRate.borrow(last.getPayloadBytes(), nowNanos) > 0) {
            throw new Refused(
                    Code.RESOURCE_EXHAUSTED,
                    "the filter matches more than 10,000 messages or 16 MiB per second; watch a narrower filter");
        }
        dropped += event.getDropped();
        TopicUpdate before =
                updates.getOrDefault(last.getTopic(), TopicUpdate.getDefaultInstance());
        int growth = last.getSerializedSize() - before.getLast().getSerializedSize();
        if (bytes + growth > BYTES_MAX || (!before.hasLast() && updates.size() == TOPICS_MAX)) {
            dropped++;
            return;
        }
        bytes += growth;
        updates.put(
                last.getTopic(),
                TopicUpdate.newBuilder()
                        .setLast(last)
                        .setMessages(before.getMessages() + 1)
                        .build());
    }

    TopicUpdates drain() {
        TopicUpdates all =
                TopicUpdates.newBuilder()
                        .addAllTopics(updates.values())
                        .setDropped(dropped)
                        .build();
        updates.clear();
        bytes = 0;
        dropped = 0;
        return all;
    }
}
