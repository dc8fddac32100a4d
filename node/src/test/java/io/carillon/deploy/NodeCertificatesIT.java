package io.carillon.deploy;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonObject;
import com.marcnuri.helm.DryRun;
import com.marcnuri.helm.Helm;
import io.carillon.config.cluster.PeerTlsConfig;
import io.carillon.testing.WithOwnNodes;
import io.grpc.util.CertificateUtils;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.cert.X509Certificate;
import java.util.Base64;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** New installations encrypt the traffic between nodes, and existing ones keep working. */
@WithOwnNodes
@Tag("programs")
final class NodeCertificatesIT {
    private static final String SECRET = "carillon-node-tls-generated";

    /** The chart's notes contain this text if the nodes have no certificates. */
    private static final String WITHOUT = "Traffic between nodes is in plain text";

    @TempDir Path folder;
    private EmptyKubernetes kubernetes;

    @BeforeEach
    void start() throws IOException {
        kubernetes = new EmptyKubernetes();
    }

    @AfterEach
    void stop() {
        kubernetes.close();
    }

    @Test
    void aNewReleaseHasThem() {
        String notes =
                new Helm(Chart.FOLDER)
                        .install()
                        .withName("carillon")
                        .withNamespace(Chart.NAMESPACE)
                        .withKubeConfigContents(kubernetes.kubeConfig())
                        .disableOpenApiValidation()
                        .withDryRunOption(DryRun.SERVER)
                        .call()
                        .getOutput();

        assertFalse(notes.contains(WITHOUT), notes);
    }

    @Test
    void anUpgradeKeepsThem() throws IOException {
        kubernetes.hasRelease();
        kubernetes.hasSecret(
                SECRET, Map.of("ca.crt", "Q0E=", "tls.crt", "Q1JU", "tls.key", "S0VZ"));

        String notes = upgrade();

        assertFalse(notes.contains(WITHOUT), notes);
    }

    /** The release's nodes restart one by one, and must stay compatible meanwhile. */
    @Test
    void aReleaseThatRunsWithoutGoesOnWithoutOnceThatIsAllowed() throws IOException {
        kubernetes.runs(Chart.render());

        String error = assertThrows(IllegalStateException.class, this::upgrade).getMessage();
        String notes =
                kubernetes.upgrade(Chart.FOLDER).withValuesFile(Chart.PLAINTEXT).call().getOutput();

        assertTrue(error.contains("set config.cluster.tls.allowPlaintext=true"), error);
        assertTrue(notes.contains(WITHOUT), notes);
    }

    /** As helm diff does. It must not advise a release with certificates to allow plaintext. */
    @Test
    void aPreviewThatSeesNoObjectsIsNotRejected() throws IOException {
        kubernetes.hasRelease();

        assertDoesNotThrow(this::upgrade);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{}",
                "nodeTls: {generate: never}",
                "nodeTls: {certManager: {createCa: true}}",
                "config: {cluster: {tls: {allowPlaintext: false}}}"
            })
    void anOfflineRenderingWithoutACertificateIsRejected(String values) {
        String error =
                assertThrows(IllegalStateException.class, () -> renderExactly(values)).getMessage();

        assertTrue(error.contains("set nodeTls.secretName"), error);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "nodeTls: {secretName: nodes}",
                "nodeTls: {certManager: {enabled: true, createCa: true}}"
            })
    void anOfflineRenderingWithACertificateRequiresTls(String values) throws Exception {
        PeerTlsConfig tls =
                NodePod.of(renderExactly(values)).config(folder).clusterTls().orElseThrow();

        assertFalse(tls.allowPlaintext());
    }

    private Chart renderExactly(String values) throws IOException {
        return Chart.renderExactly(
                Chart.FOLDER, Files.writeString(folder.resolve("v.yaml"), values));
    }

    @Test
    void theNotesWarnWhilePlaintextIsAllowed() throws IOException {
        kubernetes.hasRelease();
        Path values =
                Files.writeString(
                        folder.resolve("v.yaml"),
                        "nodeTls: {generate: always}\nconfig: {cluster: {tls: {allowPlaintext: true}}}");

        String notes = kubernetes.upgrade(Chart.FOLDER).withValuesFile(values).call().getOutput();

        assertTrue(notes.contains("set config.cluster.tls.allowPlaintext=false"), notes);
    }

    private String upgrade() {
        return kubernetes.upgrade(Chart.FOLDER).call().getOutput();
    }

    @Test
    void allowingPlaintextKeepsTheGeneratedCertificate() throws Exception {
        Path values =
                Files.writeString(
                        folder.resolve("v.yaml"),
                        "nodeTls: {generate: always}\nconfig: {cluster: {tls: {allowPlaintext: true}}}");
        Chart chart = Chart.render(values);

        assertTrue(chart.objects().toString().contains(SECRET));
        PeerTlsConfig tls = NodePod.of(chart).config(folder).clusterTls().orElseThrow();
        assertTrue(tls.allowPlaintext());
        assertEquals(folder.resolve("nodes/ca.crt"), tls.authority());
    }

    /** Reads the generated certificates as the nodes' links do. */
    @Test
    void aNodeCanReadThem() throws Exception {
        Path values = Files.writeString(folder.resolve("v.yaml"), "nodeTls: {generate: always}");
        JsonObject files =
                Chart.render(values).objects().stream()
                        .filter(
                                each ->
                                        each.getAsJsonObject("metadata")
                                                .get("name")
                                                .getAsString()
                                                .equals(SECRET))
                        .findFirst()
                        .orElseThrow()
                        .getAsJsonObject("data");

        PrivateKey key = CertificateUtils.getPrivateKey(stream(files, "tls.key"));
        X509Certificate node = CertificateUtils.getX509Certificates(stream(files, "tls.crt"))[0];
        X509Certificate authority =
                CertificateUtils.getX509Certificates(stream(files, "ca.crt"))[0];

        assertEquals("EC", key.getAlgorithm());
        node.verify(authority.getPublicKey());
        Signature signature = Signature.getInstance("SHA256withECDSA");
        signature.initSign(key);
        byte[] signed = signature.sign();
        signature.initVerify(node);
        assertTrue(signature.verify(signed));
    }

    private static InputStream stream(JsonObject files, String name) {
        return new ByteArrayInputStream(Base64.getDecoder().decode(files.get(name).getAsString()));
    }
}
