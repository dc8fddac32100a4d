package io.carillon.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.carillon.config.node.AdminTlsConfig;
import io.carillon.pem.KeyPassword;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The keys {@code admin.*}: nothing is open to other hosts by accident. */
final class AdminConfigTest {
    private static final String OPEN = "admin.bind=0.0.0.0:9883";

    @TempDir Path folder;
    private String file;

    @BeforeEach
    void makeFile() throws Exception {
        file = Files.createFile(folder.resolve("any")).toString();
    }

    @Test
    void otherHostsNeedTlsAndACredential() {
        List<String> problems = Configs.problems("", OPEN);
        assertEquals(2, problems.size(), problems::toString);
        assertTrue(problems.get(0).contains("without TLS their tokens can be intercepted"));
        assertTrue(problems.get(1).contains("no remote caller could authenticate"));
        assertEquals(1, Configs.problems("", OPEN, "admin.tokens=" + file).size());
        assertEquals(1, Configs.problems("", OPEN, "admin.allowPlaintext=true").size());
        assertEquals(List.of(), Configs.problems("", OPEN, "admin.enabled=false"));
        assertEquals(
                List.of(),
                Configs.problems("", OPEN, "admin.tokens=" + file, "admin.allowPlaintext=true"));
    }

    @Test
    void callersProveThemselvesByCertificates() throws ConfigException {
        String[] sets = {
            OPEN,
            "admin.tls.certificate=" + file,
            "admin.tls.privateKey=" + file,
            "admin.tls.privateKeyPassword=sesame",
            "admin.tls.clientCa=" + file,
            "admin.tls.clients=ops team=admin,grafana=read"
        };
        Path any = Path.of(file);
        assertEquals(
                new AdminTlsConfig(
                        any,
                        any,
                        new KeyPassword(Optional.of("sesame"), "admin.tls.privateKeyPassword"),
                        Optional.of(any),
                        Map.of("ops team", "admin", "grafana", "read"),
                        false),
                Configs.read("", sets).admin().tls().orElseThrow());
    }

    @Test
    void halfOfAPairIsNotEnough() {
        List<String> problems = Configs.problems("", "admin.tls.clientCa=" + file);
        assertEquals(2, problems.size(), problems::toString);
        assertTrue(problems.get(0).contains("admin.tls.clientCa needs admin.tls.certificate"));
        assertTrue(problems.get(1).contains("admin.tls.clientCa needs admin.tls.clients"));
    }
}
