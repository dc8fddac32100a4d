package io.carillon.check.report;

import io.carillon.bench.picture.Axis;
import io.carillon.bench.picture.Drawing;
import io.carillon.bench.picture.LineChart;
import io.carillon.bench.picture.LineChart.Band;
import io.carillon.bench.picture.LineChart.Series;
import io.carillon.bench.picture.Palette;
import io.carillon.bench.picture.Shape;
import io.carillon.bench.picture.Shape.Anchor;
import io.carillon.bench.picture.Shape.Point;
import io.carillon.check.judge.Timeline;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToDoubleFunction;

/** Draws a run: messages and latencies per second, with the faults behind them. */
public final class TimelinePicture {
    private static final int WIDTH = 1_100;
    private static final int ROW_HEIGHT = 220;
    private static final int HEAD_HEIGHT = 58;
    private static final double NANOS_PER_SECOND = 1e9;

    private final List<Timeline.Second> seconds;
    private final List<Band> bands;

    private TimelinePicture(Timeline timeline) {
        seconds = timeline.seconds();
        bands =
                timeline.faults().stream()
                        .map(
                                fault ->
                                        new Band(
                                                fault.fromNanos() / NANOS_PER_SECOND,
                                                fault.toNanos() / NANOS_PER_SECOND,
                                                Palette.RED))
                        .toList();
    }

    public static Drawing of(String title, String subtitle, Timeline timeline) {
        List<Shape> shapes = new ArrayList<>();
        shapes.add(new Shape.Label(16, 24, title, 15, Anchor.START, Palette.TEXT));
        shapes.add(new Shape.Label(16, 44, subtitle, 11, Anchor.START, Palette.TEXT));
        TimelinePicture picture = new TimelinePicture(timeline);
        LineChart messages =
                picture.chart(
                        "messages per second; red: a fault",
                        picture.line("acknowledged", Palette.ORANGE, Timeline.Second::acknowledged),
                        picture.line("delivered", Palette.BLUE, Timeline.Second::delivered));
        LineChart latency =
                picture.chart(
                        "longest time from sending, seconds",
                        picture.line(
                                "to a subscriber",
                                Palette.BLUE,
                                second -> second.deliveredNanosMax() / NANOS_PER_SECOND),
                        picture.line(
                                "to the acknowledgement",
                                Palette.ORANGE,
                                second -> second.acknowledgedNanosMax() / NANOS_PER_SECOND));
        shapes.addAll(messages.draw(0, HEAD_HEIGHT, WIDTH, ROW_HEIGHT));
        shapes.addAll(latency.draw(0, HEAD_HEIGHT + ROW_HEIGHT, WIDTH, ROW_HEIGHT));
        return new Drawing(WIDTH, HEAD_HEIGHT + 2 * ROW_HEIGHT, shapes);
    }

    private LineChart chart(String title, Series... lines) {
        double high = 1e-3;
        for (Series line : lines) {
            high = Math.max(high, line.points().stream().mapToDouble(Point::y).max().orElse(0));
        }
        return new LineChart(
                title,
                Axis.time(Math.max(1, seconds.size() - 1)),
                Axis.linear(0, high),
                List.of(lines),
                bands);
    }

    private Series line(String name, Palette color, ToDoubleFunction<Timeline.Second> value) {
        List<Point> points = new ArrayList<>();
        for (int i = 0; i < seconds.size(); i++) {
            points.add(new Point(i, value.applyAsDouble(seconds.get(i))));
        }
        return new Series(name, color, points);
    }
}
