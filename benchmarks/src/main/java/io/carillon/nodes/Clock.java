package io.carillon.nodes;

import io.carillon.compare.CompareException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A wall clock for one node that can be set wrong. A preloaded libfaketime adds an offset that it
 * reads from a file. Monotonic time (timers, {@code System.nanoTime}) stays right. Any thread.
 */
public final class Clock {
    private static final String LIBRARY = "faketime/libfaketimeMT.so.1";

    private static final List<Path> SHARED =
            List.of(Path.of("/usr/lib"), Path.of("/usr/lib64"), Path.of("/usr/local/lib"));

    /** Where that library keeps something for each process, and leaves it if that is killed. */
    private static final Path MEMORY = Path.of("/dev/shm");

    private final Path library;
    private final Path file;

    private Clock(Path library, Path file) {
        this.library = library;
        this.file = file;
    }

    /**
     * A clock that is right.
     *
     * @param folder for its file
     * @throws CompareException if the library is not installed
     */
    static Clock create(Path folder) throws CompareException {
        Clock clock = new Clock(library(), folder.resolve("clock"));
        clock.set(0);
        return clock;
    }

    private static Path library() throws CompareException {
        for (Path folder : SHARED) {
            // Debian has a folder for each kind of processor between.
            try (Stream<Path> files =
                    Files.isDirectory(folder) ? Files.list(folder) : Stream.empty()) {
                Path found =
                        Stream.concat(Stream.of(folder), files)
                                .map(each -> each.resolve(LIBRARY))
                                .filter(Files::exists)
                                .findFirst()
                                .orElse(null);
                if (found != null) {
                    return found;
                }
            } catch (IOException e) {
                throw new CompareException(folder + " cannot be read: " + e, e);
            }
        }
        throw new CompareException(
                "clocks of their own take libfaketime (Debian: apt-get install faketime); there is"
                        + " no "
                        + LIBRARY
                        + " in any of "
                        + SHARED);
    }

    /** What a process is started with that is to have this clock. */
    Map<String, String> environment() {
        return Map.of(
                "LD_PRELOAD", library.toString(),
                "FAKETIME_TIMESTAMP_FILE", file.toString(),
                "FAKETIME_CACHE_DURATION", "0",
                "FAKETIME_DONT_FAKE_MONOTONIC", "1",
                // Packagers build it with a fix for clocks that are all wrong: with one that is
                // right it ends each timed wait at once, and a node does nothing but wait anew.
                "FAKETIME_FORCE_MONOTONIC_FIX", "0",
                "NO_FAKE_STAT", "1");
    }

    /** From the next second on it is ahead by so much, or behind if that is negative. */
    public void set(long aheadMillis) throws CompareException {
        try {
            Files.createDirectories(file.getParent());
            // Nobody is to read half of it.
            Path written = file.resolveSibling("clock.new");
            Files.writeString(written, String.format(Locale.ROOT, "%+.3f\n", aheadMillis / 1e3));
            Files.move(written, file, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            throw new CompareException(file + " cannot be written: " + e, e);
        }
    }

    @Override
    public String toString() {
        return library.toString();
    }

    /** Takes away what the library leaves of a process that was killed. */
    static void cleanUp(long pid) {
        try {
            for (String name : List.of("faketime_shm_", "sem.faketime_sem_")) {
                Files.deleteIfExists(MEMORY.resolve(name + pid));
            }
        } catch (IOException e) {
            System.err.println("it is left behind: " + e.getMessage());
        }
    }
}
