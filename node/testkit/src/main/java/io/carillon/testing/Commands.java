package io.carillon.testing;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** Runs commands to completion and returns their output. Failures are {@link HarnessException}s. */
public final class Commands {
    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    private Commands() {}

    public static String run(String... command) {
        return run("", List.of(command));
    }

    public static String run(String input, List<String> command) {
        return run(new ProcessBuilder(command), input, TIMEOUT);
    }

    public static String runIn(Path directory, int timeoutSeconds, List<String> command) {
        return run(
                new ProcessBuilder(command).directory(directory.toFile()),
                "",
                Duration.ofSeconds(timeoutSeconds));
    }

    /** For cleanup: returns the error message, or nothing on success. */
    public static String attempt(String... command) {
        try {
            run(command);
            return "";
        } catch (HarnessException e) {
            return e.getMessage() + " ";
        }
    }

    private static String run(ProcessBuilder builder, String input, Duration timeout) {
        String name = String.join(" ", builder.command());
        Path log = ManagedProcess.temporaryLog();
        try (ManagedProcess process = new ManagedProcess(name, builder, log, input)) {
            if (process.awaitExit(timeout) != 0) {
                throw new HarnessException(name + " failed: " + process.fullOutput().strip());
            }
            return process.fullOutput();
        } finally {
            Directories.delete(log);
        }
    }
}
