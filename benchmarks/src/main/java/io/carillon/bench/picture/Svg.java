package io.carillon.bench.picture;

import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** Writes a drawing as SVG. Text stays text, so no font is needed. */
final class Svg {
    private Svg() {}

    static String of(Drawing drawing) {
        StringBuilder svg = new StringBuilder();
        svg.append(
                String.format(
                        Locale.ROOT,
                        "<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"%d\" height=\"%d\""
                                + " viewBox=\"0 0 %d %d\" font-family=\"system-ui, 'Segoe UI',"
                                + " 'DejaVu Sans', sans-serif\">\n",
                        drawing.width(),
                        drawing.height(),
                        drawing.width(),
                        drawing.height()));
        drawing.shapes().forEach(shape -> svg.append(element(shape)).append('\n'));
        return svg.append("</svg>\n").toString();
    }

    private static String element(Shape shape) {
        return switch (shape) {
            case Shape.Line line ->
                    String.format(
                            Locale.ROOT,
                            "<polyline points=\"%s\" fill=\"none\" stroke=\"%s\""
                                    + " stroke-width=\"%.1f\" stroke-opacity=\"%.2f\""
                                    + " stroke-linejoin=\"round\"/>",
                            points(line.points()),
                            color(line.color()),
                            line.width(),
                            line.opacity());
            case Shape.Area area ->
                    String.format(
                            Locale.ROOT,
                            "<polygon points=\"%s\" fill=\"%s\" fill-opacity=\"%.2f\"/>",
                            points(area.points()),
                            color(area.color()),
                            area.opacity());
            case Shape.Label label ->
                    String.format(
                            Locale.ROOT,
                            "<text x=\"%.1f\" y=\"%.1f\" font-size=\"%.0f\" text-anchor=\"%s\""
                                    + " fill=\"%s\">%s</text>",
                            label.x(),
                            label.y(),
                            label.size(),
                            label.anchor().name().toLowerCase(Locale.ROOT),
                            color(label.color()),
                            escaped(label.words()));
        };
    }

    private static String points(List<Shape.Point> points) {
        return points.stream()
                .map(point -> String.format(Locale.ROOT, "%.1f,%.1f", point.x(), point.y()))
                .collect(Collectors.joining(" "));
    }

    private static String color(Palette color) {
        return String.format(Locale.ROOT, "#%06x", color.rgb());
    }

    private static String escaped(String words) {
        return words.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;");
    }
}
