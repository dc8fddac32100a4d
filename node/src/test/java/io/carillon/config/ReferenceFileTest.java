package io.carillon.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.carillon.config.node.NodeKeys;
import io.carillon.config.schema.Key;
import io.carillon.config.schema.Section;
import io.carillon.generated.GeneratedFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The file as delivered is what the keys say. */
final class ReferenceFileTest {
    private static final Path DELIVERED = Path.of("src/main/dist/conf/carillon.yaml");

    @Test
    void isUpToDate() throws Exception {
        GeneratedFile.of(getClass(), "node/" + DELIVERED).assertText(ReferenceFile.text());
    }

    @Test
    void givesTheDefaults() throws ConfigException {
        EffectiveConfig config =
                new ConfigReader(Map.of(), "host-1").read(Optional.of(DELIVERED), List.of());
        assertEquals(Configs.read(""), config.config());
    }

    /** Whoever removes each # before a key has set each key to its default or example. */
    @Test
    void givesTheDefaultsWithItsKeysUncommentedToo(@TempDir Path dir) throws Exception {
        String yaml = ReferenceFile.text().replaceAll("(?m)^( *)#(?! |$)", "$1");
        for (String file :
                List.of(
                        "server.pem",
                        "server.key",
                        "clients-ca.pem",
                        "clients-crl.pem",
                        "issuer-ca.pem",
                        "issuer-secret",
                        "accounts-ca.pem",
                        "accounts-header",
                        "admin-tokens",
                        "mqtt-users",
                        "acl.yaml",
                        "plant-password",
                        "remote-ca.pem",
                        "bridge.pem",
                        "bridge.key",
                        "history-password",
                        "sink.pem",
                        "sink.key")) {
            yaml = yaml.replace(file, Files.createFile(dir.resolve(file)).toString());
        }
        // A sink has its password or a file with it.
        CarillonConfig config = Configs.read(yaml.replace(" password: secret", ""));
        CarillonConfig defaults = Configs.read("");
        assertEquals("node-1", config.get(NodeKeys.NAME));
        assertEquals(defaults.listeners().get("tcp"), config.listeners().get("tcp"));
        assertEquals(defaults.listeners().get("websocket"), config.listeners().get("websocket"));
        assertEquals(Path.of("/var/backups/carillon"), config.backupDir());
        for (Key<?> key : CarillonConfig.KEYS.all()) {
            if (key.standard() != null && Set.of("mqtt", "storage").contains(key.section())) {
                assertEquals(defaults.get(key), config.get(key), key.path());
            }
        }
        for (Section section : CarillonConfig.KEYS.sections()) {
            for (Key<?> key : section.keys()) {
                String leaf = key.path().substring(key.path().lastIndexOf('.') + 1);
                assertTrue(yaml.contains(" " + leaf + ": "), key.path());
                assertTrue(yaml.contains("# " + key.comment()), key.path());
            }
        }
    }
}
