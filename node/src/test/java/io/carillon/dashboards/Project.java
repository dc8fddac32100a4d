package io.carillon.dashboards;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** The places of the files that operators get. */
final class Project {
    private static final Path NODE = node();

    /** What the Helm chart and Docker's Compose hand to Grafana. */
    static final Path DASHBOARDS = NODE.resolveSibling("helm/carillon/dashboards");

    /** What they hand to Prometheus. */
    static final Path RULES = NODE.resolveSibling("helm/carillon/rules");

    static final Path METRICS = NODE.resolve("docs/metrics.md");
    static final Path SOURCES = NODE.resolve("src/test/resources/dashboards");
    static final Path SCHEMA_CHECK = NODE.resolve("src/test/browser/dashboards/schema.mjs");
    static final Path RULE_TESTS = NODE.resolve("src/test/resources/rules");
    static final Path DRILLS =
            NODE.resolve("src/test/java/io/carillon/admin/http/AlertDrillsIT.java");

    private Project() {}

    /** The files of a folder, in order. */
    static List<Path> files(Path folder) {
        try (Stream<Path> files = Files.list(folder)) {
            return files.sorted().toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Surefire says where the module is; an editor may run in it or in the whole project. */
    private static Path node() {
        Path base = Path.of(System.getProperty("basedir", "")).toAbsolutePath();
        return Files.isDirectory(base.resolve("src/test/resources/dashboards"))
                ? base
                : base.resolve("node");
    }
}
