package io.carillon.bench.picture;

import java.awt.BasicStroke;
import java.awt.Color;
import java.awt.Font;
import java.awt.FontMetrics;
import java.awt.Graphics2D;
import java.awt.RenderingHints;
import java.awt.geom.Path2D;
import java.awt.image.BufferedImage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import javax.imageio.ImageIO;

/** Writes a drawing as PNG at twice its size. Needs no screen, but a font for text. */
final class Png {
    private static final int SCALE = 2;

    private Png() {}

    static void write(Drawing drawing, Path file) throws IOException {
        System.setProperty("java.awt.headless", "true");
        BufferedImage image =
                new BufferedImage(
                        drawing.width() * SCALE,
                        drawing.height() * SCALE,
                        BufferedImage.TYPE_INT_ARGB);
        Graphics2D graphics = image.createGraphics();
        try {
            graphics.scale(SCALE, SCALE);
            graphics.setRenderingHint(
                    RenderingHints.KEY_ANTIALIASING, RenderingHints.VALUE_ANTIALIAS_ON);
            graphics.setRenderingHint(
                    RenderingHints.KEY_STROKE_CONTROL, RenderingHints.VALUE_STROKE_PURE);
            for (Shape shape : drawing.shapes()) {
                draw(graphics, shape);
            }
        } finally {
            graphics.dispose();
        }
        ImageIO.write(image, "png", file.toFile());
    }

    private static void draw(Graphics2D graphics, Shape shape) throws IOException {
        switch (shape) {
            case Shape.Line line -> {
                graphics.setColor(color(line.color(), line.opacity()));
                graphics.setStroke(
                        new BasicStroke(
                                (float) line.width(),
                                BasicStroke.CAP_BUTT,
                                BasicStroke.JOIN_ROUND));
                graphics.draw(path(line.points()));
            }
            case Shape.Area area -> {
                graphics.setColor(color(area.color(), area.opacity()));
                graphics.fill(path(area.points()));
            }
            case Shape.Label label -> {
                graphics.setColor(color(label.color(), 1));
                int width = selectFont(graphics, label).stringWidth(label.words());
                double shift =
                        switch (label.anchor()) {
                            case START -> 0;
                            case MIDDLE -> width / 2.0;
                            case END -> width;
                        };
                graphics.drawString(label.words(), (float) (label.x() - shift), (float) label.y());
            }
        }
    }

    private static FontMetrics selectFont(Graphics2D graphics, Shape.Label label)
            throws IOException {
        try {
            graphics.setFont(new Font(Font.SANS_SERIF, Font.PLAIN, (int) label.size()));
            return graphics.getFontMetrics();
        } catch (RuntimeException | InternalError | LinkageError e) {
            // The JDK has no exception type for missing fonts or font libraries.
            throw new IOException(
                    "this machine cannot draw letters for a PNG (it needs the packages fontconfig"
                            + " and a font); an .svg needs neither",
                    e);
        }
    }

    private static Path2D path(List<Shape.Point> points) {
        Path2D path = new Path2D.Double();
        path.moveTo(points.getFirst().x(), points.getFirst().y());
        points.stream().skip(1).forEach(point -> path.lineTo(point.x(), point.y()));
        return path;
    }

    private static Color color(Palette color, double opacity) {
        return new Color((int) Math.round(opacity * 255) << 24 | color.rgb(), true);
    }
}
