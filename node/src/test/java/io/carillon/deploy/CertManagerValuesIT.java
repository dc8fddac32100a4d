package io.carillon.deploy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the chart requests from cert-manager. */
@Tag("programs")
final class CertManagerValuesIT {
    @TempDir Path folder;

    @Test
    void theServerCertificateHasASubjectUnlessItIsTurnedOff() throws IOException {
        assertEquals(
                JsonParser.parseString("{organizations: [carillon]}"), server("").get("subject"));
        assertFalse(server("organization: ''").has("subject"));
    }

    private JsonObject server(String more) throws IOException {
        return Chart.render(
                        folder,
                        "tls: {certManager: {enabled: true, issuerRef: {name: a}, %s}}"
                                .formatted(more))
                .spec("Certificate", "carillon-tls");
    }

    @Test
    void theChartsCaKeepsItsKey() {
        Chart chart = Chart.example("production");

        JsonObject issuer = issuerOf(chart, chart.spec("Certificate", "carillon-node-tls"));
        JsonObject ca = chart.spec("Certificate", "carillon-node-ca");

        assertEquals(ca.get("secretName"), issuer.getAsJsonObject("ca").get("secretName"));
        assertTrue(ca.get("isCA").getAsBoolean());
        assertTrue(ca.has("commonName"));
        assertEquals("Never", ca.getAsJsonObject("privateKey").get("rotationPolicy").getAsString());
        assertTrue(issuerOf(chart, ca).has("selfSigned"));
    }

    /** By default, cert-manager renews a CA 30 days before it expires. */
    @Test
    void theNodeCertificateFollowsAnotherCaBeforeThatExpires() throws IOException {
        JsonObject certificate =
                Chart.render(
                                folder,
                                "nodeTls: {certManager: {enabled: true, issuerRef: {name: own}}}")
                        .spec("Certificate", "carillon-node-tls");

        assertFalse(certificate.has("duration"));
        assertEquals((90 - 15) * 24 + "h0m0s", certificate.get("renewBefore").getAsString());
    }

    private static JsonObject issuerOf(Chart chart, JsonObject certificate) {
        JsonObject reference = certificate.getAsJsonObject("issuerRef");
        return chart.spec(reference.get("kind").getAsString(), reference.get("name").getAsString());
    }

    @Test
    void creatingTheCaChangesNeitherPodsNorAnotherIssuersCertificate() throws IOException {
        Chart before =
                Chart.render(
                        folder, "nodeTls: {certManager: {enabled: true, issuerRef: {name: own}}}");
        Chart after =
                Chart.render(
                        folder,
                        "nodeTls: {certManager: {enabled: true, issuerRef: {name: own}, createCa: true}}");

        assertEquals(NodePod.of(before).spec(), NodePod.of(after).spec());
        assertEquals(
                before.spec("Certificate", "carillon-node-tls"),
                after.spec("Certificate", "carillon-node-tls"));
        assertTrue(after.spec("Issuer", "carillon-node-ca").has("ca"));
    }
}
