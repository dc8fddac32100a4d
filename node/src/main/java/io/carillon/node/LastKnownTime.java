package io.carillon.node;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import io.carillon.loop.GuardedClock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the time of day in the file {@code time} of the data directory, so that the next start
 * notices a clock that is behind. Else what it takes would have expired once the clock is right.
 *
 * <p>It is no row of the store, which ends with a write that finds the disk full.
 */
final class LastKnownTime implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger("io.carillon.node");
    private static final String FILE_NAME = "time";
    private static final long INTERVAL_SECONDS = 10;

    private final Path file;
    private final GuardedClock clock;
    private final ScheduledExecutorService writer =
            Executors.newSingleThreadScheduledExecutor(
                    Thread.ofPlatform().daemon().name("last-known-time").factory());

    private LastKnownTime(Path file, GuardedClock clock) {
        this.file = file;
        this.clock = clock;
    }

    /** Tells the clock what an earlier run has left, if anything. Blocks on the disk. */
    static LastKnownTime read(Path dataDir, GuardedClock clock) {
        Path file = dataDir.resolve(FILE_NAME);
        try {
            Instant known = Instant.parse(Files.readString(file).strip());
            if (known.isAfter(clock.instant())) {
                LOG.warn(
                        "this machine's clock is behind {}, when this node last ran; for {} minutes new deadlines"
                                + " are based on that time. Check NTP",
                        known,
                        GuardedClock.STEADY.toMinutes());
            }
            clock.resumeFrom(known.toEpochMilli());
        } catch (NoSuchFileException _) {
            // The first start.
        } catch (IOException | DateTimeException | ArithmeticException e) {
            LOG.info("{} has no valid timestamp and will be rewritten: {}", file, e.toString());
            forget(file);
        }
        return new LastKnownTime(file, clock);
    }

    private static void forget(Path file) {
        try {
            Files.delete(file);
        } catch (IOException e) {
            LOG.warn("{} can't be deleted: {}", file, e.toString());
        }
    }

    /** Writes from then on. Before a node serves, its time may not be its cluster's yet. */
    void keepFrom(CompletableFuture<Void> serving) {
        serving.thenRun(
                () ->
                        writer.scheduleWithFixedDelay(
                                this::write, 0, INTERVAL_SECONDS, TimeUnit.SECONDS));
    }

    /** In place and always as long, which a full disk allows. */
    private void write() {
        Instant now = Instant.ofEpochSecond(clock.steadyMillis() / 1_000);
        try {
            Files.writeString(file, now + "\n", CREATE, WRITE);
        } catch (IOException e) {
            LOG.debug("{} can't be written: {}", file, e.toString()); // the store says more
        }
    }

    @Override
    public void close() {
        writer.shutdown();
    }
}
