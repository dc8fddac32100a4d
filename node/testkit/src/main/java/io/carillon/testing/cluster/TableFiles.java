package io.carillon.testing.cluster;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds and corrupts the table files of a node's store. */
public final class TableFiles {
    private TableFiles() {}

    public static Optional<Path> largest(Path dataDir) {
        try (Stream<Path> files = Files.list(dataDir.resolve("db"))) {
            return files.filter(file -> file.toString().endsWith(".sst"))
                    .max(Comparator.comparingLong(file -> file.toFile().length()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Flips a bit in the first data block, and returns the file. */
    public static Path corruptLargest(Path dataDir) {
        Path table = largest(dataDir).orElseThrow();
        try (RandomAccessFile file = new RandomAccessFile(table.toFile(), "rw")) {
            int first = file.read();
            file.seek(0);
            file.write(first ^ 1);
            return table;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
