package io.carillon.check.endurance;

import io.carillon.bench.picture.Axis;
import io.carillon.bench.picture.Drawing;
import io.carillon.bench.picture.LineChart;
import io.carillon.bench.picture.LineChart.Series;
import io.carillon.bench.picture.Palette;
import io.carillon.bench.picture.Shape;
import io.carillon.bench.picture.Shape.Anchor;
import io.carillon.bench.picture.Shape.Point;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** All samples of a run, as a verdict, a table and plots. */
final class Trends {
    private static final int MINUTES_MIN = 30;
    private static final int IDLE_PERCENT_MIN = 33;
    private static final int WIDTH = 560;
    private static final int HEIGHT = 200;

    private final Map<Gauge, Map<String, Trend>> trends = new EnumMap<>(Gauge.class);
    private double minutes;

    void add(Gauge gauge, String source, boolean judged, double minute, double value) {
        minutes = minute;
        trends.computeIfAbsent(gauge, _ -> new TreeMap<>())
                .computeIfAbsent(source, _ -> new Trend(gauge, source, judged, new ArrayList<>()))
                .points()
                .add(new Point(minute, value));
    }

    /** The time of the newest sample. */
    double minutes() {
        return minutes;
    }

    /** The newest value of each gauge's first source. */
    String latest() {
        return trends.values().stream()
                .map(sources -> sources.values().iterator().next())
                .map(
                        trend ->
                                trend.gauge().name().toLowerCase(Locale.ROOT)
                                        + " "
                                        + Math.round(trend.points().getLast().y()))
                .collect(Collectors.joining(", "));
    }

    private List<Trend> all() {
        return trends.values().stream().flatMap(each -> each.values().stream()).toList();
    }

    List<String> growth() {
        return all().stream()
                .filter(trend -> minutes >= MINUTES_MIN && trend.grows())
                .map(trend -> trend.source() + " keeps growing: " + trend.gauge().title)
                .toList();
    }

    /** The reasons why the absence of growth proves nothing. */
    List<String> inconclusive() {
        List<String> reasons = new ArrayList<>();
        if (minutes < MINUTES_MIN) {
            reasons.add("growth is judged only in runs of " + MINUTES_MIN + " minutes or more");
        }
        if (all().stream()
                .anyMatch(
                        trend ->
                                trend.gauge() == Gauge.IDLE
                                        && trend.median(Trend.QUARTERS) < IDLE_PERCENT_MIN)) {
            reasons.add(
                    "less than a third of the CPU was idle; lower --fleet, --rate or --visitors");
        }
        return reasons;
    }

    String table() {
        StringBuilder text = new StringBuilder("Medians of the run's quarters:\n");
        for (Trend trend : all()) {
            text.append("%-30s %-8s".formatted(trend.gauge().title, trend.source()));
            for (int quarter = 1; quarter <= Trend.QUARTERS; quarter++) {
                text.append(String.format(Locale.ROOT, "%,10.1f", trend.median(quarter)));
            }
            text.append(trend.grows() ? "  grows\n" : "\n");
        }
        return text.toString();
    }

    String tsv() {
        StringBuilder text = new StringBuilder("gauge\tsource\tminute\tvalue\n");
        for (Trend trend : all()) {
            for (Point point : trend.points()) {
                text.append(
                        String.format(
                                Locale.ROOT,
                                "%s\t%s\t%.2f\t%.2f%n",
                                trend.gauge().title,
                                trend.source(),
                                point.x(),
                                point.y()));
            }
        }
        return text.toString();
    }

    Drawing plots() {
        List<Shape> shapes = new ArrayList<>();
        int count = 0;
        for (var gauge : trends.entrySet()) {
            int x = count % 2 * WIDTH;
            int y = count++ / 2 * HEIGHT;
            shapes.addAll(
                    chart(gauge.getKey(), gauge.getValue().values()).draw(x, y, WIDTH, HEIGHT));
        }
        int bottom = Math.ceilDiv(count, 2) * HEIGHT;
        shapes.add(new Shape.Label(WIDTH, bottom + 12, "minutes", 11, Anchor.MIDDLE, Palette.TEXT));
        return new Drawing(2 * WIDTH, bottom + 20, shapes);
    }

    private LineChart chart(Gauge gauge, Collection<Trend> sources) {
        List<Series> lines = new ArrayList<>();
        sources.forEach(
                trend ->
                        lines.add(
                                new Series(
                                        trend.source(),
                                        Palette.ofSeries(lines.size()),
                                        trend.points())));
        double high =
                sources.stream()
                        .flatMap(trend -> trend.points().stream())
                        .mapToDouble(Point::y)
                        .reduce(1, Math::max);
        return new LineChart(gauge.title, Axis.time(minutes), Axis.linear(0, high), lines);
    }
}
