package io.carillon.node.process;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.carillon.node.deployment.StartException;
import io.carillon.node.store.NodeStore;
import io.carillon.storage.rocks.RocksSettings;
import io.carillon.storage.rocks.RocksStore;
import io.carillon.testing.Directories;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class DataLocationTest {
    private static final String FILE = "../etc/carillon.yaml";

    @TempDir Path root;

    @Test
    void aConfigurationDoesNotStartEmptyInAnotherDirectory() throws Exception {
        start("a", FILE);

        assertRefused("b", "a/data");
        assertDoesNotThrow(in("a", FILE)::check);
    }

    @Test
    void dataBesideTheFileIsFoundWithoutARecord() throws Exception {
        store("etc/data");

        assertRefused("b", "etc/data");
    }

    /** The image's file names the volume itself, and a mounted file may name no directory. */
    @Test
    void dataInTheWorkingDirectoryIsFound() throws Exception {
        store("volume");

        assertRefused("volume", "volume");
    }

    @Test
    void existingDataIsUsedWhateverLiesElsewhere() throws Exception {
        start("a", FILE);
        store("b/data");

        assertDoesNotThrow(in("b", FILE)::check);
    }

    @Test
    void aNodeStartsEmptyOnceItsDataWasDeleted() throws Exception {
        start("a", FILE);
        Directories.delete(root.resolve("a/data"));

        assertDoesNotThrow(in("a", FILE)::check);
        assertDoesNotThrow(in("b", FILE)::check);
    }

    @Test
    void otherBrokersOfTheSameUserStart() throws Exception {
        start("a", "carillon.yaml");
        start("b", "");

        assertDoesNotThrow(in("c", "carillon.yaml")::check);
        assertDoesNotThrow(in("c", "")::check);
    }

    @Test
    void aUserWithoutAHomeDirectoryCanStart() throws Exception {
        Files.createFile(root.resolve("state"));

        assertDoesNotThrow(() -> start("a", FILE));
    }

    private void assertRefused(String workingDir, String found) {
        String error = assertThrows(StartException.class, in(workingDir, FILE)::check).getMessage();
        assertTrue(error.contains("there is data in " + root.resolve(found) + "."), error);
    }

    private void start(String workingDir, String file) throws StartException {
        DataLocation location = in(workingDir, file);
        location.check();
        store(workingDir + "/data");
        location.remember();
    }

    private void store(String directory) {
        RocksStore.open(root.resolve(directory), NodeStore.spaces(), RocksSettings.DEFAULT).close();
    }

    private DataLocation in(String workingDir, String file) {
        return new DataLocation(
                Path.of("./data"),
                file.isEmpty() ? Optional.empty() : Optional.of(Path.of(file)),
                root.resolve(workingDir),
                root.resolve("state"));
    }
}
