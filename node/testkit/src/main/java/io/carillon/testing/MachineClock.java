package io.carillon.testing;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.Locale;

/** A wall clock for one process, offset by libfaketime. Monotonic time stays correct. */
public final class MachineClock {
    private static final String LIBRARY = "faketime/libfaketimeMT.so.1";
    private static final List<String> LIBRARY_PATH =
            List.of(
                    "/usr/lib/x86_64-linux-gnu",
                    "/usr/lib/aarch64-linux-gnu",
                    "/usr/lib",
                    "/usr/lib64",
                    "/usr/local/lib");

    private final Path library = library();
    private final Path file;
    private final String caching;

    private MachineClock(Path file, String caching, Duration ahead) {
        this.file = file;
        this.caching = caching;
        set(ahead);
    }

    /** A clock whose changes apply immediately. The offset is stored in {@code file}. */
    public static MachineClock ahead(Path file, Duration by) {
        return new MachineClock(file, "FAKETIME_NO_CACHE=1", by);
    }

    /** A correct clock that is cheap to read; changes apply from the next second on. */
    public static MachineClock cached(Path file) {
        return new MachineClock(file, "FAKETIME_CACHE_DURATION=0", Duration.ZERO);
    }

    private static Path library() {
        String missing = LIBRARY + " is not in " + LIBRARY_PATH + ": apt-get install faketime";
        return LIBRARY_PATH.stream()
                .map(directory -> Path.of(directory, LIBRARY))
                .filter(Files::exists)
                .findFirst()
                .orElseThrow(() -> new HarnessException(missing));
    }

    public void set(Duration ahead) {
        try {
            Files.createDirectories(file.getParent());
            Path next = file.resolveSibling(file.getFileName() + ".new");
            Files.writeString(next, String.format(Locale.ROOT, "%+.3f\n", ahead.toMillis() / 1e3));
            Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            throw new HarnessException("cannot write " + file + ": " + e, e);
        }
    }

    /** Runs the command that follows it with this clock. */
    public List<String> prefix() {
        return List.of(
                "env",
                "LD_PRELOAD=" + library,
                "FAKETIME_TIMESTAMP_FILE=" + file,
                caching,
                "FAKETIME_DONT_FAKE_MONOTONIC=1",
                // Otherwise timed waits return immediately and threads spin.
                "FAKETIME_FORCE_MONOTONIC_FIX=0",
                "NO_FAKE_STAT=1");
    }

    /** Removes the shared memory that libfaketime leaves behind a process. */
    public static void cleanUp(long pid) {
        Directories.delete(Path.of("/dev/shm/faketime_shm_" + pid));
        Directories.delete(Path.of("/dev/shm/sem.faketime_sem_" + pid));
    }
}
