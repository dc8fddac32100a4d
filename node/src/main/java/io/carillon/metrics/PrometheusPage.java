package io.carillon.metrics;

import io.carillon.release.Version;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.binder.jvm.JvmGcMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmHeapPressureMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmMemoryMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmThreadMetrics;
import io.micrometer.core.instrument.binder.system.FileDescriptorMetrics;
import io.micrometer.core.instrument.binder.system.ProcessorMetrics;
import io.micrometer.core.instrument.binder.system.UptimeMetrics;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** The node's and the JVM's metrics in the Prometheus text format. Any thread. */
public final class PrometheusPage implements AutoCloseable {
    public static final String CONTENT_TYPE = "text/plain; version=0.0.4; charset=utf-8";

    private final PrometheusMeterRegistry registry =
            new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    private final JvmGcMetrics collections = new JvmGcMetrics();
    private final JvmHeapPressureMetrics pressure = new JvmHeapPressureMetrics();
    private final Pseudonyms pseudonyms = new Pseudonyms();
    private final String nodeName;
    private final List<MeterTable<?>> tables = new ArrayList<>();

    /** Strong references, since the registry holds only weak ones. */
    private final List<LongSupplier> sources = new ArrayList<>();

    public PrometheusPage(BrokerMetrics metrics, String nodeName, String version) {
        this.nodeName = nodeName;
        registry.config().commonTags("node", nodeName);
        for (Metric metric : metrics.shown()) {
            if (!metric.isSum()) {
                show(metric, () -> metrics.value(metric));
            }
        }
        show(build(() -> Map.of(version, 1)));
        collections.bindTo(registry);
        pressure.bindTo(registry);
        new JvmMemoryMetrics().bindTo(registry);
        new JvmThreadMetrics().bindTo(registry);
        new ProcessorMetrics().bindTo(registry);
        new FileDescriptorMetrics().bindTo(registry);
        new UptimeMetrics().bindTo(registry);
    }

    /** The build information, labelled by version. */
    public static MeterTable<Integer> build(Supplier<Map<String, Integer>> versions) {
        return new MeterTable<>("version", versions)
                .with(
                        Metric.Kind.GAUGE,
                        "build.info",
                        "commit",
                        Version.COMMIT,
                        "Always 1; the labels identify the running build",
                        one -> one);
    }

    public synchronized void show(MetricTable table) {
        switch (table) {
            case MeterTable<?> meters -> tables.add(meters);
            case DurationTable durations ->
                    registry.getPrometheusRegistry().register(() -> durations.read(nodeName));
        }
    }

    public synchronized String text() {
        tables.forEach(table -> table.read(registry, id -> id));
        return registry.scrape(CONTENT_TYPE);
    }

    /** The page for unauthenticated readers, with a pseudonym for each client ID. */
    public synchronized String textWithoutClientIds() {
        tables.forEach(table -> table.read(registry, pseudonyms::of));
        return registry.scrape(CONTENT_TYPE);
    }

    /** Scrapes all metrics, as samples instead of text. */
    public synchronized List<Sample> samples() {
        tables.forEach(table -> table.read(registry, id -> id));
        return Samples.of(registry.getPrometheusRegistry().scrape());
    }

    /** Adds a metric, also if its source is created after this page. */
    public synchronized void show(Metric metric, LongSupplier source) {
        sources.add(source);
        Tags tags =
                metric.label().isEmpty()
                        ? Tags.empty()
                        : Tags.of(metric.label(), metric.labelValue());
        switch (metric.kind()) {
            case COUNTER ->
                    FunctionCounter.builder(metric.fullName(), source, LongSupplier::getAsLong)
                            .description(metric.help())
                            .tags(tags)
                            .register(registry);
            case GAUGE ->
                    Gauge.builder(metric.fullName(), source, LongSupplier::getAsLong)
                            .description(metric.help())
                            .tags(tags)
                            .strongReference(true)
                            .register(registry);
        }
    }

    @Override
    public void close() {
        collections.close();
        pressure.close();
        registry.close();
    }
}
