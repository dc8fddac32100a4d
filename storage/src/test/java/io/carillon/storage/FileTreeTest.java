package io.carillon.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class FileTreeTest {
    @TempDir Path root;
    private Path checkpoint;

    @BeforeEach
    void createFiles() throws IOException {
        checkpoint = Files.createDirectory(root.resolve("db.tmp"));
        Files.write(checkpoint.resolve("1.sst"), new byte[3]);
        Files.write(
                Files.createDirectory(checkpoint.resolve("archive")).resolve("2.log"), new byte[4]);
    }

    /** RocksDB completes a checkpoint by renaming it. */
    @Test
    void skipsTheEntriesOfADirectoryThatIsRenamedDuringTheWalk() throws IOException {
        List<Path> visited = new ArrayList<>();
        FileTree.walk(
                checkpoint,
                (path, _) -> {
                    visited.add(path);
                    assertTrue(checkpoint.toFile().renameTo(root.resolve("db").toFile()));
                });
        assertEquals(List.of(checkpoint), visited);
    }

    @Test
    void aMissingTreeIsEmpty() throws IOException {
        FileTree.delete(root.resolve("missing"));
        assertEquals(0, FileTree.bytes(root.resolve("missing")));
    }

    @Test
    void doesNotFollowLinks(@TempDir Path outside) throws IOException {
        Path kept = Files.write(outside.resolve("kept"), new byte[100]);
        Files.createSymbolicLink(checkpoint.resolve("link"), outside);
        assertEquals(7, FileTree.bytes(checkpoint));

        FileTree.delete(checkpoint);
        assertFalse(Files.exists(checkpoint));
        assertTrue(Files.exists(kept));
    }
}
