package io.carillon.metrics;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tag;
import io.micrometer.core.instrument.Tags;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;
import java.util.function.ToLongFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Metrics with one row per label value, such as per peer. Rows appear and disappear with their
 * source. Each scrape reads the source once.
 *
 * @param <T> the data of one row
 */
public final class MeterTable<T> implements MetricTable {
    private record Column<T>(
            Metric.Kind kind, String name, Tags tags, String help, ToDoubleFunction<T> value) {}

    private final String label;
    private final Supplier<Map<String, T>> source;
    private final List<Column<T>> columns = new ArrayList<>();
    private final Map<String, List<Meter>> rows = new HashMap<>();
    private boolean namesClients;
    private volatile Map<String, T> latest = Map.of();

    /**
     * Creates a table without columns.
     *
     * @param label the label that identifies a row
     * @param source a bounded map of rows by label value; read from any thread, and must not block
     */
    public MeterTable(String label, Supplier<Map<String, T>> source) {
        this.label = label;
        this.source = source;
    }

    /** Marks the label's values as client IDs, which not every reader may see. */
    public MeterTable<T> namingClients() {
        namesClients = true;
        return this;
    }

    /** Adds a column. Call it before the table is exported. */
    public MeterTable<T> with(Metric.Kind kind, String name, String help, ToLongFunction<T> value) {
        columns.add(new Column<>(kind, "carillon." + name, Tags.empty(), help, value::applyAsLong));
        return this;
    }

    /** Adds a gauge in seconds. */
    public MeterTable<T> withSeconds(String name, String help, ToLongFunction<T> nanos) {
        columns.add(
                new Column<>(
                        Metric.Kind.GAUGE,
                        "carillon." + name,
                        Tags.empty(),
                        help,
                        row -> nanos.applyAsLong(row) / 1e9));
        return this;
    }

    /** Adds a column that shares its name with others, and differs by a second label. */
    public MeterTable<T> with(
            Metric.Kind kind,
            String name,
            String otherLabel,
            String otherValue,
            String help,
            ToLongFunction<T> value) {
        Tags tags = Tags.of(otherLabel, otherValue);
        columns.add(new Column<>(kind, "carillon." + name, tags, help, value::applyAsLong));
        return this;
    }

    @Override
    public List<Family> families() {
        return columns.stream()
                .map(
                        column -> {
                            Stream<String> others = column.tags().stream().map(Tag::getKey);
                            List<String> labels =
                                    Stream.concat(others, Stream.of(label)).sorted().toList();
                            return Family.of(column.kind(), column.name(), labels, column.help());
                        })
                .distinct()
                .toList();
    }

    /**
     * Reads all rows, and updates the registry to match. One thread at a time.
     *
     * @param clientNames gives the label value for a client ID
     */
    void read(MeterRegistry registry, UnaryOperator<String> clientNames) {
        Map<String, T> now = namesClients ? renamed(source.get(), clientNames) : source.get();
        latest = now;
        rows.entrySet()
                .removeIf(
                        row -> {
                            boolean gone = !now.containsKey(row.getKey());
                            if (gone) {
                                row.getValue().forEach(registry::remove);
                            }
                            return gone;
                        });
        now.keySet().forEach(row -> rows.computeIfAbsent(row, each -> show(each, registry)));
    }

    private Map<String, T> renamed(Map<String, T> read, UnaryOperator<String> names) {
        Map<String, T> renamed = new HashMap<>();
        read.forEach((row, data) -> renamed.put(names.apply(row), data));
        return renamed;
    }

    private List<Meter> show(String row, MeterRegistry registry) {
        return columns.stream().map(column -> meter(column, row, registry)).toList();
    }

    private Meter meter(Column<T> column, String row, MeterRegistry registry) {
        Tags tags = column.tags().and(label, row);
        return switch (column.kind()) {
            case COUNTER ->
                    FunctionCounter.builder(column.name(), this, table -> table.value(column, row))
                            .description(column.help())
                            .tags(tags)
                            .register(registry);
            case GAUGE ->
                    Gauge.builder(column.name(), this, table -> table.value(column, row))
                            .description(column.help())
                            .tags(tags)
                            .strongReference(true)
                            .register(registry);
        };
    }

    private double value(Column<T> column, String row) {
        @Nullable T read = latest.get(row);
        return read == null ? 0 : column.value().applyAsDouble(read);
    }
}
