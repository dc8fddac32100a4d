package io.carillon.node.telemetry;

import io.carillon.admin.stream.StreamSize;
import io.carillon.metrics.MeterTable;
import io.carillon.metrics.Metric;
import io.carillon.metrics.Table;
import io.carillon.stream.StreamCatalog;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;

/** The metrics of the stream partitions that this node leads. */
public final class StreamMetrics {
    private StreamMetrics() {}

    public static Table table(StreamCatalog catalog, InstantSource clock) {
        return table(() -> byName(catalog), clock);
    }

    public static Table table(Supplier<Map<String, StreamSize>> streams, InstantSource clock) {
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
