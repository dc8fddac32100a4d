package io.carillon.admin.backup;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.carillon.api.v1.BackupManifest;
import io.carillon.shard.store.Keys;
import io.carillon.shard.store.Spaces;
import io.carillon.storage.Batch;
import io.carillon.storage.Store;
import io.carillon.storage.memory.MemoryStore;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.provider.MethodSource;

/** A damaged backup file is rejected with an IOException, and never yields other rows. */
class BackupFileFuzzTest {
    private static final byte[] VALUE = {1, 2, 3};

    static Stream<byte[]> files() throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (Store store = new MemoryStore(Spaces.all());
                Batch batch = store.newBatch();
                BackupWriter writer =
                        new BackupWriter(bytes, BackupManifest.getDefaultInstance())) {
            batch.put(Spaces.SESSIONS, Keys.of(1), VALUE);
            store.write(batch);
            try (SnapshotStream shard = new SnapshotStream(store, 0)) {
                writer.beginShard();
                writer.append(shard.read(0));
                writer.endShard("a");
            }
            writer.finish();
        }
        return Stream.of(bytes.toByteArray());
    }

    @MethodSource("files")
    @FuzzTest
    void anyFile(byte[] data) throws IOException {
        var _ = isAccepted(data);
    }

    @Test
    void everyFlippedByteAndEveryTruncationIsHarmlessOrRejected() throws IOException {
        byte[] whole = files().findFirst().orElseThrow();
        assertTrue(isAccepted(whole));
        for (int i = 0; i < whole.length; i++) {
            assertFalse(isAccepted(Arrays.copyOf(whole, i)));
            byte[] flipped = whole.clone();
            flipped[i] ^= 0x11;
            anyFile(flipped);
        }
    }

    private static boolean isAccepted(byte[] data) throws IOException {
        Path file = Files.write(Files.createTempFile("carillon-backup", ".zip"), data);
        List<byte[]> values = new ArrayList<>();
        try (BackupFile backup = BackupFile.open(file)) {
            backup.verify();
            backup.read(0, (_, _, value) -> values.add(value));
        } catch (IOException _) {
            return false;
        } finally {
            Files.delete(file);
        }
        assertArrayEquals(new byte[][] {VALUE}, values.toArray());
        return true;
    }
}
