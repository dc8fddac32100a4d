package io.carillon.nodes;

import io.carillon.compare.CompareException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A program that is started, paused and killed repeatedly, with its output in one file. One thread
 * at a time controls it; others may wait for it.
 */
final class ManagedProcess {
    private static final int READY_SECONDS = 300;
    private static final int STOP_SECONDS = 90;
    private static final int LOG_LINES_SHOWN = 12;

    private final String name;
    private final Path log;

    /** Null while nobody wants it to run. */
    private volatile @Nullable Process process;

    /**
     * One that does not run.
     *
     * @param name for messages
     * @param log which is appended to
     */
    ManagedProcess(String name, Path log) {
        this.name = name;
        this.log = log;
    }

    void launch(ProcessBuilder builder) throws CompareException {
        try {
            process =
                    builder.redirectErrorStream(true)
                            .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()))
                            .start();
        } catch (IOException e) {
            throw new CompareException(name + " cannot be started: " + e.getMessage(), e);
        }
    }

    private Process running() {
        Process now = process;
        if (now == null) {
            throw new IllegalStateException(name + " does not run");
        }
        return now;
    }

    long pid() {
        return running().pid();
    }

    boolean isRunning() {
        Process now = process;
        return now != null && now.isAlive();
    }

    /** True if somebody has launched it and not ended it. */
    boolean isWanted() {
        return process != null;
    }

    /**
     * Waits for something that it is to come to, be it that somebody else has yet to launch it.
     *
     * @param otherwise what to say if it takes too long
     * @throws CompareException if it ends or takes too long; the message shows its last words
     */
    void await(BooleanSupplier condition, int lookEveryMillis, String otherwise)
            throws CompareException, InterruptedException {
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(READY_SECONDS);
        while (!condition.getAsBoolean()) {
            TimeUnit.MILLISECONDS.sleep(lookEveryMillis);
            Process now = process;
            if (now != null && !now.isAlive()) {
                throw failed("has ended");
            }
            if (System.nanoTime() > end) {
                throw failed(otherwise);
            }
        }
    }

    /** Says so, with its last words. */
    CompareException failed(String how) {
        return new CompareException(
                "%s %s; its last words:%n%s".formatted(name, how, lastOutput()));
    }

    private String lastOutput() {
        try {
            // Whatever bytes it writes.
            List<String> lines = Files.readAllLines(log, StandardCharsets.ISO_8859_1);
            return String.join(
                    "\n", lines.subList(Math.max(0, lines.size() - LOG_LINES_SHOWN), lines.size()));
        } catch (IOException e) {
            return "(no log: " + e.getMessage() + ")";
        }
    }

    /** Stops it by SIGSTOP: it is there and does nothing. */
    void pause() throws CompareException, InterruptedException {
        Signals.send(running(), Signals.STOP);
    }

    /** Lets it go on by SIGCONT. */
    void resume() throws CompareException, InterruptedException {
        Signals.send(running(), Signals.CONT);
    }

    /** Ends it by SIGKILL, without waiting for that. */
    Process kill() {
        Process killed = running();
        process = null;
        return killed.destroyForcibly();
    }

    /**
     * Ends it by SIGTERM.
     *
     * @return what it ends with
     * @throws CompareException if that takes too long
     */
    int terminate() throws CompareException, InterruptedException {
        Process now = running();
        process = null;
        now.destroy();
        if (!now.waitFor(STOP_SECONDS, TimeUnit.SECONDS)) {
            now.destroyForcibly();
            throw failed("did not stop");
        }
        return now.exitValue();
    }
}
