package io.carillon.node.telemetry;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BackupSpaceTest {
    @Test
    void aTableCountsOnceAndOnlyAfterTheStoreHasDeletedIt(@TempDir Path data) throws IOException {
        BackupSpace space = new BackupSpace(data, data.resolve("backups"));
        Path table =
                Files.write(
                        Files.createDirectory(data.resolve("db")).resolve("1.sst"), new byte[700]);
        for (int i = 0; i < 2; i++) {
            Files.createLink(
                    Files.createDirectories(data.resolve("backups/" + i)).resolve("1.sst"), table);
        }
        assertEquals(0, space.bytes());
        Files.delete(table);
        assertEquals(700, space.bytes());
    }
}
