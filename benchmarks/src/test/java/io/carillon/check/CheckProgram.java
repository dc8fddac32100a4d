package io.carillon.check;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.carillon.testing.BrokerProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The checker of the distribution, run as its users do. */
public final class CheckProgram {
    /** The paced load of two runs leaves almost no CPU for a node that restarts. */
    static final String LOCK = "checker";

    private static final Path PROGRAM =
            Path.of("target/carillon-bench/bin/carillon-check").toAbsolutePath();

    /**
     * For programs that live for a minute: half as much processor time until a node is ready, since
     * nothing is compiled twice.
     */
    private static final String JAVA_OPTIONS = BrokerProcess.SHORT_LIFE + " -Xmx512m -Xmn64m ";

    private CheckProgram() {}

    /**
     * A run that is over.
     *
     * @param output all that it said
     */
    public record Ended(int exit, String output) {}

    /** True if this process may make networks and disks. */
    static boolean isRoot() {
        return "root".equals(System.getProperty("user.name"));
    }

    /** Fails, and says why, if it asks for what only root may make. */
    public static void requireRootFor(String options) {
        assertTrue(
                isRoot() || !(options.contains("--network") || options.contains("--disks")),
                "networks and disks of its own take root; not run: carillon-check " + options);
    }

    /**
     * Runs it to its end.
     *
     * @param folder for its work and output
     * @param options by blanks
     * @param javaOptions more of them, of the checker and of its nodes
     */
    public static Ended run(Path folder, String options, String... javaOptions)
            throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(PROGRAM.toString()));
        command.addAll(List.of(options.split(" ")));
        command.addAll(List.of("--work", folder.resolve("work").toString()));
        Path output = folder.resolve("output.txt");
        ProcessBuilder builder =
                new ProcessBuilder(command)
                        .redirectErrorStream(true)
                        .redirectOutput(output.toFile());
        builder.environment()
                .put("CARILLON_JAVA_OPTS", JAVA_OPTIONS + String.join(" ", javaOptions));
        int exit = builder.start().waitFor();
        return new Ended(exit, Files.readString(output));
    }
}
