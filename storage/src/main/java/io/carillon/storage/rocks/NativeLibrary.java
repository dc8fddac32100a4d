package io.carillon.storage.rocks;

import io.carillon.storage.StorageException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.rocksdb.NativeLibraryLoader;

/**
 * Loads RocksDB's native library, which must first be extracted from the jar to a file. It goes to
 * the temporary directory or, if that is read-only or mounted noexec, to the data directory. The
 * latter is only a fallback, because a process crashes when the disk with its mapped code fails.
 * The file is unlinked once it is mapped, so that a killed process leaves nothing behind.
 */
final class NativeLibrary {
    private static boolean loaded;

    private NativeLibrary() {}

    /** Loads the library unless it is already loaded. */
    static synchronized void load(Path dataDir) {
        if (loaded) {
            return;
        }
        try {
            loadFrom(Files.createTempDirectory("carillon-"));
        } catch (IOException | RuntimeException | UnsatisfiedLinkError e) {
            loadFromData(dataDir.resolve("native"));
        }
        loaded = true;
    }

    private static void loadFromData(Path dir) {
        try {
            Files.createDirectories(dir);
            loadFrom(dir);
        } catch (IOException | RuntimeException | UnsatisfiedLinkError e) {
            throw new StorageException(
                    "RocksDB's native library can't be loaded from "
                            + dir
                            + " ("
                            + e.getMessage()
                            + "); the data directory has to be writable and on a file system that"
                            + " allows programs to run (no noexec), or librocksdbjni has to be"
                            + " on java.library.path",
                    e);
        }
    }

    private static void loadFrom(Path dir) throws IOException {
        try {
            NativeLibraryLoader.getInstance().loadLibrary(dir.toString());
        } finally {
            removeQuietly(dir);
        }
    }

    private static void removeQuietly(Path dir) {
        try (Stream<Path> files = Files.list(dir)) {
            for (Path file : files.toList()) {
                Files.deleteIfExists(file);
            }
            Files.deleteIfExists(dir);
        } catch (IOException | UncheckedIOException e) {
            // Where a mapped file can't be unlinked it is replaced at the next start.
        }
    }
}
