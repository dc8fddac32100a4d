package io.carillon.config.certificate;

import static io.carillon.testing.TestCa.FUTURE;
import static io.carillon.testing.TestCa.PAST;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.carillon.config.CarillonConfig;
import io.carillon.net.listen.ListenersUnderTest;
import io.carillon.node.process.FileCheck;
import io.carillon.testing.TestCa;
import io.netty.pkitesting.X509Bundle;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.helpers.NOPLogger;

@Tag("slow")
final class CertificateChecksTest {
    private static final String LISTENER = "listeners.a.tls.";

    @TempDir Path folder;
    private final TestCa root = TestCa.root("root", FUTURE);
    private final TestCa plant = root.intermediate("plant", FUTURE);
    private final List<String> settings =
            new ArrayList<>(
                    List.of(
                            "listeners.a.type=mqtts",
                            "listeners.a.bind=127.0.0.1:0",
                            LISTENER + "clientAuth=required"));

    CertificateChecksTest() throws Exception {}

    @BeforeEach
    void soundListener() throws Exception {
        identity(LISTENER, root.issue("server", FUTURE));
        file(LISTENER + "clientCa", root.certificate(), plant.certificate());
    }

    private void file(String key, Object... content) throws IOException {
        settings.add(key + "=" + TestCa.write(folder.resolve(key), List.of(content)));
    }

    private void identity(String prefix, X509Bundle own) throws IOException {
        file(prefix + "certificate", (Object[]) own.getCertificatePath());
        settings.add(
                prefix
                        + "privateKey="
                        + Files.writeString(
                                folder.resolve(prefix + "key"), own.getPrivateKeyPEM()));
    }

    /** Expects these problems, and that {@code --check} prints them and fails on errors. */
    private void expect(String problems) throws Exception {
        CarillonConfig config = ListenersUnderTest.config(settings);
        List<CertificateProblem> found = CertificateChecks.of(config);
        assertEquals(
                problems,
                found.stream()
                        .map(each -> (each.isError() ? "error " : "warning ") + each.id())
                        .collect(Collectors.joining(", ")),
                found.toString());
        var printed = new ByteArrayOutputStream();
        var out = new PrintStream(printed, true, UTF_8);
        assertEquals(problems.contains("error") ? 1 : 0, FileCheck.run(config, out, out));
        found.forEach(each -> assertTrue(printed.toString(UTF_8).contains(each.toString())));
    }

    @ParameterizedTest
    @ValueSource(strings = {LISTENER, "admin.tls."})
    void serverCertificates(String prefix) throws Exception {
        for (X509Bundle each :
                List.of(
                        root.issue("expired", PAST),
                        root.intermediate("expired", PAST).issue("server", FUTURE),
                        TestCa.request("early", FUTURE)
                                .notBefore(FUTURE.minusSeconds(60))
                                .buildIssuedBy(root.bundle()),
                        TestCa.request("client", FUTURE)
                                .addExtendedKeyUsageClientAuth()
                                .buildIssuedBy(root.bundle()))) {
            identity(prefix, each);
            expect("error CertificateUnusable");
        }
    }

    @Test
    void clientCas() throws Exception {
        TestCa old = TestCa.root("old", PAST);
        file(LISTENER + "clientCa", old.certificate(), old.renewed());
        expect("");
        file(LISTENER + "clientCa", old.certificate(), root.certificate());
        expect("warning CaUnusable");
        file(LISTENER + "clientCa", old.certificate());
        expect("error CaUnusable");
        settings.add(LISTENER + "allowExpiredCa=true");
        expect("");
    }

    @Test
    void revocationLists() throws Exception {
        file(LISTENER + "clientCrl", root.crl(FUTURE), plant.crl(PAST), plant.crl(FUTURE));
        expect("");
        file(LISTENER + "clientCrl", plant.crl(FUTURE));
        expect("warning CrlMissing");
        file(LISTENER + "clientCrl", root.crl(FUTURE), TestCa.root("plant", FUTURE).crl(FUTURE));
        expect("error CrlMissing");
        file(LISTENER + "clientCrl", root.crl(FUTURE), plant.crl(PAST));
        expect("error CrlOutdated");
    }

    @Test
    void nodeCertificates() throws Exception {
        settings.addAll(
                List.of("node.name=n1", "cluster.enabled=true", "cluster.seeds=127.0.0.1:5701"));
        file(LISTENER + "clientCa", plant.certificate());
        TestCa nodes = root.intermediate("nodes", FUTURE);
        file("cluster.tls.authority", nodes.certificate());
        for (X509Bundle each :
                List.of(
                        nodes.issue("expired", PAST),
                        plant.issue("foreign", FUTURE),
                        TestCa.request("n1", FUTURE)
                                .addExtendedKeyUsageServerAuth()
                                .buildIssuedBy(nodes.bundle()),
                        TestCa.request("n1", FUTURE)
                                .addExtendedKeyUsageClientAuth()
                                .buildIssuedBy(nodes.bundle()))) {
            identity("cluster.tls.", each);
            expect("error CertificateUnusable");
        }
        identity("cluster.tls.", nodes.issue("n1", FUTURE));
        expect("");
        for (TestCa shared : List.of(root, plant)) {
            file("cluster.tls.authority", nodes.certificate(), shared.certificate());
            expect("warning SharedClusterCa");
        }
        assertTrue(starts());

        settings.add("cluster.peerBind=10.0.0.1:7701");
        expect("error SharedClusterCa");
        assertFalse(starts());

        settings.add("cluster.tls.allowPlaintext=true");
        expect("warning SharedClusterCa");
        assertTrue(starts());
    }

    private boolean starts() throws Exception {
        return CertificateChecks.atStartup(
                        ListenersUnderTest.config(settings), NOPLogger.NOP_LOGGER)
                .isEmpty();
    }
}
