package io.carillon.storage;

import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;

/**
 * Operations on a directory tree that may be changing. They skip entries that vanish, on which
 * {@link Files#walk} fails, and don't follow symbolic links.
 */
public final class FileTree {
    private FileTree() {}

    /** Returns the root and everything below it, parents first; nothing if it does not exist. */
    public static NavigableMap<Path, BasicFileAttributes> list(Path root) throws IOException {
        NavigableMap<Path, BasicFileAttributes> entries = new TreeMap<>();
        walk(root, entries::put);
        return entries;
    }

    /** Returns the total size of the regular files. */
    public static long bytes(Path root) throws IOException {
        return list(root).values().stream()
                .filter(BasicFileAttributes::isRegularFile)
                .mapToLong(BasicFileAttributes::size)
                .sum();
    }

    /** Deletes the tree, if it exists, in descending order of paths. */
    public static void delete(Path root) throws IOException {
        for (Path entry : list(root).descendingKeySet()) {
            Files.deleteIfExists(entry);
        }
    }

    static void walk(Path root, BiConsumer<Path, BasicFileAttributes> visitor) throws IOException {
        Files.walkFileTree(
                root,
                new SimpleFileVisitor<>() {
                    @Override
                    public FileVisitResult preVisitDirectory(
                            Path directory, BasicFileAttributes attributes) {
                        return visitFile(directory, attributes);
                    }

                    @Override
                    public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                        visitor.accept(file, attributes);
                        return FileVisitResult.CONTINUE;
                    }

                    @Override
                    public FileVisitResult visitFileFailed(Path file, IOException failure)
                            throws IOException {
                        if (failure instanceof NoSuchFileException) {
                            return FileVisitResult.CONTINUE;
                        }
                        throw failure;
                    }
                });
    }
}
