package io.carillon.shard;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.carillon.mqtt.packet.QoS;
import io.carillon.mqtt.packet.ReasonCode;
import io.carillon.mqtt.packet.TopicFilter;
import io.carillon.shard.api.ShardFeatures;
import io.carillon.shard.api.ShardSettings;
import io.carillon.shard.store.Spaces;
import io.carillon.shard.store.StreamKeys;
import io.carillon.stream.PartitionStats;
import io.carillon.stream.StreamCatalog;
import io.carillon.stream.StreamEntry;
import io.carillon.stream.StreamId;
import io.carillon.stream.StreamLayout;
import io.carillon.stream.StreamPage;
import io.carillon.stream.StreamRead;
import io.carillon.stream.StreamSpec;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** A stream of {@code dev/#} on a {@link TestNode}. */
final class TestStream {

    static final StreamId ID = new StreamId("s", 0, 6, true, 0);

    final StreamCatalog catalog = StreamCatalog.of();
    final ShardSettings settings = TestNode.SETTINGS.with(ShardFeatures.NONE.withStreams(catalog));
    TestNode node;

    TestStream(int shards) {
        node = TestNode.start(shards, settings);
        limit(0, 1L << 40, 0);
    }

    void limit(long ageMillis, long bytes, int perTopic) {
        catalog.replace(
                List.of(
                        new StreamSpec(
                                StreamLayout.initial(ID),
                                "dev/#",
                                List.of("dev/#"),
                                ageMillis,
                                bytes,
                                perTopic,
                                false)),
                Map.of());
    }

    /** Publishes one millisecond later, so that each message has its own timestamp. */
    void publish(String topic, String payload) {
        node.clock.advanceMillis(1);
        TestNode.TestReceipt receipt = node.publish(topic, payload, QoS.AT_LEAST_ONCE);
        node.run();
        assertEquals(ReasonCode.SUCCESS, receipt.outcome());
    }

    static StreamRead query(String filter) {
        return StreamRead.of(StreamLayout.initial(ID), TopicFilter.of(filter));
    }

    <T> T await(CompletableFuture<T> future) {
        node.run();
        assertTrue(future.isDone());
        return future.join();
    }

    StreamPage page(StreamRead read) {
        StreamPage page = await(catalog.store().read(read));
        assertFalse(page.unavailable());
        assertTrue(page.entries().size() <= read.messagesMax());
        assertTrue(
                page.entries().size() == 1
                        || page.entries().stream().mapToLong(StreamEntry::bytes).sum()
                                <= read.bytesMax());
        return page;
    }

    List<StreamEntry> entries(StreamRead read) {
        StreamPage page = page(read);
        List<StreamEntry> all = new ArrayList<>(page.entries());
        for (int pages = 0; !page.atEnd(); pages++) {
            assertTrue(pages < 100_000, "the read makes no progress");
            page = page(read.at(page.next()));
            all.addAll(page.entries());
        }
        return all;
    }

    List<String> read(String filter) {
        return payloads(entries(query(filter)));
    }

    static List<String> payloads(List<StreamEntry> entries) {
        return entries.stream()
                .map(each -> new String(each.message().payload(), StandardCharsets.UTF_8).strip())
                .toList();
    }

    long erase(String filter, boolean dryRun) {
        return await(catalog.store().erase(ID, TopicFilter.of(filter), dryRun));
    }

    long[] position(long sinceMillis) {
        return await(catalog.store().resolve(ID, TopicFilter.of("#"), sinceMillis));
    }

    long bytes() {
        return catalog.store().ledHere().stream().mapToLong(PartitionStats::bytes).sum();
    }

    /** The number of stored rows of these kinds. */
    long rows(String kinds) {
        return node.rows(Spaces.COUNTERS).stream()
                .map(row -> HexFormat.of().parseHex(row.split(" ", 2)[1]))
                .filter(key -> kinds.indexOf(StreamKeys.kindOf(key)) >= 0)
                .count();
    }
}
