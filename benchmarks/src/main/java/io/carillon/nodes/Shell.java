package io.carillon.nodes;

import io.carillon.compare.CompareException;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Runs system commands. */
final class Shell {
    private Shell() {}

    static String run(String... command) throws CompareException, InterruptedException {
        return run(List.of(command), "");
    }

    /**
     * Runs one, and waits for its end.
     *
     * @return what it said
     * @throws CompareException if it is no success; the message has what it said
     */
    static String run(List<String> command, String input)
            throws CompareException, InterruptedException {
        try {
            Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
            try (OutputStream in = process.getOutputStream()) {
                in.write(input.getBytes(StandardCharsets.UTF_8));
            }
            String output =
                    new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            if (process.waitFor() != 0) {
                throw new CompareException(String.join(" ", command) + ": " + output.strip());
            }
            return output;
        } catch (IOException e) {
            throw new CompareException(command.getFirst() + " cannot be run: " + e, e);
        }
    }
}
