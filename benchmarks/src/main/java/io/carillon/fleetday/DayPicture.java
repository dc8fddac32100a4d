package io.carillon.fleetday;

import io.carillon.bench.picture.Axis;
import io.carillon.bench.picture.Drawing;
import io.carillon.bench.picture.LineChart;
import io.carillon.bench.picture.LineChart.Band;
import io.carillon.bench.picture.LineChart.Series;
import io.carillon.bench.picture.Palette;
import io.carillon.bench.picture.Shape;
import io.carillon.bench.picture.Shape.Anchor;
import io.carillon.bench.picture.Shape.Point;
import io.carillon.fleetday.Timeline.Sample;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Plots the connected devices, memory, CPU and waits of a run. Every second step is shaded. */
record DayPicture(List<Sample> samples, List<StepResult> steps) {
    private static final int WIDTH = 900;
    private static final int ROW_HEIGHT = 170;
    private static final int HEAD_HEIGHT = 58;
    private static final double MIB = 1 << 20;

    /** CPU time is counted in steps of 10 ms, so it is averaged over this many samples. */
    private static final int CPU_SAMPLES = 3;

    Drawing draw(String title) {
        List<LineChart> charts =
                List.of(
                        chart("connected devices", List.of(line("", 0, s -> s.fleet().online()))),
                        chart("resident memory, MiB", memory()),
                        chart("CPU of all nodes, cores", List.of(cpu())),
                        chart(
                                "longest PUBACK wait of a busy client on a healthy node, ms",
                                List.of(
                                        line(
                                                "",
                                                4,
                                                s -> s.fleet().longestBusyWaitMicros() / 1e3))));
        String names = steps.stream().map(StepResult::name).collect(Collectors.joining(", "));
        List<Shape> shapes = new ArrayList<>();
        shapes.add(new Shape.Label(16, 24, title, 15, Anchor.START, Palette.TEXT));
        shapes.add(new Shape.Label(16, 44, "Steps: " + names, 11, Anchor.START, Palette.TEXT));
        for (int i = 0; i < charts.size(); i++) {
            shapes.addAll(charts.get(i).draw(0, HEAD_HEIGHT + i * ROW_HEIGHT, WIDTH, ROW_HEIGHT));
        }
        return new Drawing(WIDTH, HEAD_HEIGHT + charts.size() * ROW_HEIGHT, shapes);
    }

    private List<Series> memory() {
        return IntStream.range(0, samples.getFirst().residentBytes().size())
                .mapToObj(i -> line("node-" + (i + 1), i, s -> s.residentBytes().get(i) / MIB))
                .toList();
    }

    private Series cpu() {
        List<Point> points = new ArrayList<>();
        for (int i = CPU_SAMPLES; i < samples.size(); i++) {
            Sample from = samples.get(i - CPU_SAMPLES);
            Sample to = samples.get(i);
            double seconds = Math.max(1, to.second() - from.second());
            points.add(new Point(to.second(), (to.cpuMicros() - from.cpuMicros()) / 1e6 / seconds));
        }
        return new Series("", Palette.GREEN, points);
    }

    private Series line(String name, int color, ToDoubleFunction<Sample> value) {
        return new Series(
                name,
                Palette.ofSeries(color),
                samples.stream()
                        .map(each -> new Point(each.second(), value.applyAsDouble(each)))
                        .toList());
    }

    private LineChart chart(String title, List<Series> lines) {
        double highest =
                lines.stream()
                        .flatMap(each -> each.points().stream())
                        .mapToDouble(Point::y)
                        .max()
                        .orElse(0);
        List<Band> bands =
                IntStream.iterate(1, i -> i < steps.size(), i -> i + 2)
                        .mapToObj(steps::get)
                        .map(step -> new Band(step.startSecond(), step.endSecond(), Palette.GRID))
                        .toList();
        return new LineChart(
                title,
                Axis.time(samples.getLast().second()),
                Axis.linear(0, highest),
                lines,
                bands);
    }
}
