package io.carillon.metrics;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.carillon.release.Version;
import io.carillon.timing.Durations;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Tests the metrics page that Prometheus scrapes. */
final class PrometheusPageTest {

    @Test
    void showsWhatHasASource() {
        BrokerMetrics metrics =
                BrokerMetrics.builder()
                        .read(Metric.BYTES_RECEIVED, () -> 7)
                        .read(Metric.BYTES_SENT, () -> 8)
                        .read(Metric.PUBLISHES_SENT, () -> 9)
                        .read(Metric.SESSIONS, () -> 3)
                        .build();
        try (PrometheusPage page = new PrometheusPage(metrics, "node-1", "1.2.3")) {
            List<String> lines = page.text().lines().toList();
            assertHas(
                    lines,
                    "# TYPE carillon_bytes_total counter",
                    "carillon_bytes_total{direction=\"received\",node=\"node-1\"} 7.0",
                    "carillon_bytes_total{direction=\"sent\",node=\"node-1\"} 8.0",
                    "# HELP carillon_sessions Durable (persistent) sessions, connected or offline",
                    "carillon_sessions{node=\"node-1\"} 3.0",
                    "carillon_build_info{commit=\""
                            + Version.COMMIT
                            + "\",node=\"node-1\",version=\"1.2.3\"} 1");
            assertTrue(lines.stream().anyMatch(line -> line.startsWith("jvm_memory_used_bytes{")));
            assertFalse(page.text().contains("carillon_wills"));
            // A metric that has parts shows only those, not their total.
            assertFalse(
                    lines.stream()
                            .anyMatch(line -> line.matches("carillon_.*\\{node=\"node-1\"} 9.0")));
        }
    }

    @Test
    void showsEachMetric() {
        BrokerMetrics.Builder builder = BrokerMetrics.builder();
        long next = 1_000;
        for (Metric metric : Metric.values()) {
            long value = next++;
            builder.read(metric, () -> value);
        }
        BrokerMetrics metrics = builder.build();
        try (PrometheusPage page = new PrometheusPage(metrics, "n", "v")) {
            String text = page.text();
            for (Metric metric : shown()) {
                String value = "} " + metrics.value(metric) + ".0\n";
                assertTrue(text.contains(value), metric.name());
            }
        }
    }

    private static List<Metric> shown() {
        return Arrays.stream(Metric.values()).filter(metric -> !metric.isSum()).toList();
    }

    /** Prometheus histograms are cumulative: each bucket includes all shorter durations. */
    @Test
    void showsDurations() {
        Durations one = new Durations();
        Durations other = new Durations();
        one.add(20_000);
        other.add(2_000_000);
        other.add(20_000_000_000L);
        DurationTable table =
                new DurationTable("way.seconds", "How long", () -> List.of(one, other));
        DurationTable each =
                new DurationTable(
                        "lap.seconds", "How long", "lap", () -> Map.of("1", List.of(one)));
        try (PrometheusPage page = new PrometheusPage(BrokerMetrics.builder().build(), "n", "v")) {
            page.show(table);
            page.show(each);
            assertHas(
                    page.text().lines().toList(),
                    "# TYPE carillon_way_seconds histogram",
                    "carillon_way_seconds_bucket{node=\"n\",le=\"1.0E-5\"} 0",
                    "carillon_way_seconds_bucket{node=\"n\",le=\"2.5E-5\"} 1",
                    "carillon_way_seconds_bucket{node=\"n\",le=\"0.0025\"} 2",
                    "carillon_way_seconds_bucket{node=\"n\",le=\"+Inf\"} 3",
                    "carillon_way_seconds_count{node=\"n\"} 3",
                    "carillon_lap_seconds_count{lap=\"1\",node=\"n\"} 1");
        }
    }

    @Test
    void thePublicPageHasPseudonymsForClients() {
        try (PrometheusPage page = pageOfClients();
                PrometheusPage other = pageOfClients()) {
            List<String> hidden = queueLines(page.textWithoutClientIds());

            assertEquals(2, hidden.size());
            hidden.forEach(line -> assertTrue(line.contains("{client=\"hidden-"), line));
            assertHas(queueLines(page.text()), "carillon_queue{client=\"pump-7\",node=\"n\"} 1.0");
            assertTrue(
                    page.samples().stream()
                            .anyMatch(each -> each.labels().containsValue("pump-8")));
            assertEquals(hidden, queueLines(page.textWithoutClientIds()));
            assertNotEquals(hidden, queueLines(other.textWithoutClientIds()));
        }
    }

    private static PrometheusPage pageOfClients() {
        PrometheusPage page = new PrometheusPage(BrokerMetrics.builder().build(), "n", "v");
        page.show(
                new MeterTable<>("client", () -> Map.of("pump-7", 1L, "pump-8", 2L))
                        .namingClients()
                        .with(Metric.Kind.GAUGE, "queue", "How long", each -> each));
        return page;
    }

    private static List<String> queueLines(String text) {
        return text.lines().filter(line -> line.startsWith("carillon_queue{")).toList();
    }

    @Test
    void showsATable() {
        Map<String, Long> rows = new TreeMap<>(Map.of("a", 1L, "b", 2L));
        MeterTable<Long> table =
                new MeterTable<>("peer", () -> Map.copyOf(rows))
                        .with(Metric.Kind.GAUGE, "up", "Whether", each -> each)
                        .with(
                                Metric.Kind.COUNTER,
                                "sent",
                                "way",
                                "out",
                                "How much",
                                each -> 10 * each);
        try (PrometheusPage page = new PrometheusPage(BrokerMetrics.builder().build(), "n", "v")) {
            page.show(table);
            assertHas(
                    page.text().lines().toList(),
                    "carillon_up{node=\"n\",peer=\"a\"} 1.0",
                    "carillon_up{node=\"n\",peer=\"b\"} 2.0",
                    "carillon_sent_total{node=\"n\",peer=\"b\",way=\"out\"} 20.0");
            rows.remove("a");
            rows.put("b", 3L);
            rows.put("c", 4L);
            List<String> lines = page.text().lines().toList();
            assertHas(
                    lines,
                    "carillon_sent_total{node=\"n\",peer=\"b\",way=\"out\"} 30.0",
                    "carillon_up{node=\"n\",peer=\"c\"} 4.0");
            assertFalse(lines.stream().anyMatch(line -> line.contains("peer=\"a\"")));
        }
    }

    @Test
    void tellsWhichNumbersNobodyGives() {
        BrokerMetrics metrics = BrokerMetrics.builder().read(Metric.WILLS, () -> 1).build();
        assertEquals(EnumSet.complementOf(EnumSet.of(Metric.WILLS)), metrics.missing());
        assertEquals(0, metrics.value(Metric.QUEUED));
        assertEquals(1, metrics.value(Metric.WILLS));
    }

    @Test
    void aNumberHasOneSource() {
        BrokerMetrics.Builder builder = BrokerMetrics.builder().read(Metric.WILLS, () -> 1);
        assertThrows(IllegalArgumentException.class, () -> builder.read(Metric.WILLS, () -> 2));
    }

    private static void assertHas(List<String> lines, String... expected) {
        for (String line : expected) {
            assertTrue(lines.contains(line), line + " is not among\n" + String.join("\n", lines));
        }
    }
}
