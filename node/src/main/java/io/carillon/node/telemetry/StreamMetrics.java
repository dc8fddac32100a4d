package io.carillon.node.telemetry;

import io.carillon.admin.stream.StreamSize;
import io.carillon.metrics.MeterTable;
import io.carillon.metrics.Metric;
import io.carillon.metrics.MetricTable;
import io.carillon.shard.api.ReaderLag;
import io.carillon.shard.api.ShardMetrics;
import io.carillon.stream.StreamCatalog;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** The metrics of the stream partitions that this node leads. */
public final class StreamMetrics {
    /** Bounds the number of series. */
    private static final int READERS_MAX = 100;

    private StreamMetrics() {}

    /** The readers that are closest to retention, by name. */
    public static Map<String, ReaderLag> worstReaders(ShardMetrics shards) {
        Map<String, ReaderLag> all = new HashMap<>();
        shards.readerLags.values().stream()
                .flatMap(List::stream)
                .forEach(each -> all.merge(each.reader(), each, ReaderLag::plus));
        return all.values().stream()
                .sorted(ReaderLag.WORST_FIRST)
                .limit(READERS_MAX)
                .collect(Collectors.toMap(ReaderLag::reader, each -> each));
    }

    public static MetricTable readers(Supplier<Map<String, ReaderLag>> readers) {
        return new MeterTable<>("reader", readers)
                .namingClients()
                .with(
                        Metric.Kind.GAUGE,
                        "stream.reader.lag.messages",
                        "Messages that a durable stream reader has not acknowledged",
                        ReaderLag::messages)
                .with(
                        Metric.Kind.GAUGE,
                        "stream.reader.lag.seconds",
                        "Age of the oldest message that a durable stream reader has ahead of it",
                        lag -> lag.ageMillis() / 1_000)
                .with(
                        Metric.Kind.GAUGE,
                        "stream.reader.retention.percent",
                        "Share of maxAge or maxBytes that a reader's oldest unread message has used",
                        ReaderLag::retentionPercent);
    }

    public static MetricTable table(StreamCatalog catalog, InstantSource clock) {
        return table(() -> byName(catalog), clock);
    }

    public static MetricTable table(
            Supplier<Map<String, StreamSize>> streams, InstantSource clock) {
        return new MeterTable<>("stream", streams)
                .with(
                        Metric.Kind.GAUGE,
                        "stream.messages",
                        "Messages in the stream partitions that this node leads",
                        StreamSize::messages)
                .with(
                        Metric.Kind.GAUGE,
                        "stream.bytes",
                        "Size of the stream partitions that this node leads, as maxBytes counts it",
                        StreamSize::bytes)
                .with(
                        Metric.Kind.GAUGE,
                        "stream.oldest.age.seconds",
                        "Age of the oldest message in the stream partitions that this node leads",
                        size -> size.oldestAgeMillis(clock) / 1_000)
                .with(
                        Metric.Kind.GAUGE,
                        "stream.appended.messages",
                        "Messages ever appended to the stream partitions that this node leads",
                        StreamSize::appended);
    }

    private static Map<String, StreamSize> byName(StreamCatalog catalog) {
        Map<String, StreamSize> all = new HashMap<>();
        StreamSize.ledHere(catalog)
                .forEach((id, size) -> all.merge(id.name(), size, StreamSize::plus));
        return all;
    }
}
