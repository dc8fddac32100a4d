package io.carillon.admin.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class LastBackupTest {
    @Test
    void theTimeSurvivesARestartAndIsZeroIfUnknown(@TempDir Path data) throws IOException {
        assertEquals(0, new LastBackup(data).epochSecond());
        new LastBackup(data).record(Instant.ofEpochSecond(1_800_000_000));
        assertEquals(1_800_000_000, new LastBackup(data).epochSecond());
        Files.writeString(data.resolve("last-backup"), "20");
        assertEquals(0, new LastBackup(data).epochSecond());
    }
}
