package io.carillon.testing;

import io.carillon.testing.Carillonctl.Program;
import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * The distribution of a release before this one; the first who wants it builds it from git, which
 * takes minutes.
 *
 * @param folder of the distribution
 */
public record ReleasedBuild(Path folder) {
    /** Nodes of it and of today's build work together. */
    private static final String COMMIT = Release.latest().commit();

    private static final Path SCRIPT = Path.of("../.ci/released").toAbsolutePath().normalize();

    /**
     * Finds it, or builds it.
     *
     * @throws AssertionError if that fails; what the script says is in the output
     */
    public static ReleasedBuild get() {
        try {
            Process script =
                    new ProcessBuilder(SCRIPT.toString(), COMMIT)
                            .redirectError(ProcessBuilder.Redirect.INHERIT)
                            .start();
            try (var said = script.inputReader()) {
                String folder = said.readLine();
                if (script.waitFor() != 0 || folder == null) {
                    throw new AssertionError(SCRIPT + " " + COMMIT + " failed: see the output");
                }
                return new ReleasedBuild(Path.of(folder));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError("interrupted", e);
        }
    }

    /** Its program of that name. */
    public Path program(String name) {
        return folder.resolve("bin").resolve(name);
    }

    /** Its command line, to be run in this process: its classes see none of today's. */
    public Program carillonctl() {
        List<URL> jars = new ArrayList<>();
        File[] files = folder.resolve("lib").toFile().listFiles((_, name) -> name.endsWith(".jar"));
        try {
            for (File jar : files == null ? new File[0] : files) {
                jars.add(jar.toURI().toURL());
            }
            URLClassLoader classes =
                    new URLClassLoader(
                            jars.toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
            Method run =
                    classes.loadClass("io.carillon.api.cli.Main")
                            .getMethod(
                                    "run",
                                    Map.class,
                                    PrintWriter.class,
                                    PrintWriter.class,
                                    String[].class);
            return (environment, out, err, arguments) -> {
                try {
                    return (int) run.invoke(null, environment, out, err, arguments);
                } catch (IllegalAccessException | InvocationTargetException e) {
                    throw new AssertionError(String.join(" ", arguments), e);
                }
            };
        } catch (IOException | ReflectiveOperationException e) {
            throw new AssertionError("there is no carillonctl in " + folder, e);
        }
    }
}
