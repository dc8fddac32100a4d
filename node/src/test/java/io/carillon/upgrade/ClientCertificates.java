package io.carillon.upgrade;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.carillon.mqtt.packet.ReasonCode;
import io.carillon.net.client.BlockingClient;
import io.carillon.testing.Release;
import io.carillon.testing.cluster.ClusterNode;
import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.X509Bundle;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;

/** Three certificates that are bound to a user: one valid, one revoked, one with a revoked key. */
final class ClientCertificates implements Part {
    private static final String SERVER = "server";
    private static final List<String> DEVICES = List.of("valid", "retired", "stolen");

    @Override
    public Release since() {
        return Release.FIFTH;
    }

    @Override
    public List<String> settings(Path folder) throws IOException {
        if (!Files.exists(certificate(folder, SERVER))) {
            issue(folder, SERVER);
        }
        return List.of(
                "listeners.devices.type=mqtts",
                "listeners.devices.bind=" + ClusterNode.HOST + ":0",
                "listeners.devices.tls.certificate=" + certificate(folder, SERVER),
                "listeners.devices.tls.privateKey=" + key(folder, SERVER),
                "listeners.devices.tls.clientAuth=required",
                "listeners.devices.tls.clientFingerprints=true");
    }

    @Override
    public void store(Nodes nodes) throws IOException {
        Path folder = nodes.folder();
        nodes.command("user add valve --no-password");
        for (String device : DEVICES) {
            issue(folder, device);
            nodes.command("cert bind valve", certificate(folder, device).toString());
        }
        nodes.command("cert revoke", certificate(folder, "retired").toString());
        nodes.command(
                "cert revoke --key --reason burglary", certificate(folder, "stolen").toString());
    }

    @Override
    public void find(Nodes nodes) throws IOException {
        nodes.awaitOutput("burglary", "cert revocations");
        assertEquals(ReasonCode.SUCCESS, logIn(nodes, "valid"));
        assertEquals(ReasonCode.NOT_AUTHORIZED, logIn(nodes, "retired"));
        assertEquals(ReasonCode.NOT_AUTHORIZED, logIn(nodes, "stolen"));
    }

    private static ReasonCode logIn(Nodes nodes, String device) throws IOException {
        Path folder = nodes.folder();
        JdkSslContext tls =
                (JdkSslContext)
                        SslContextBuilder.forClient()
                                .sslProvider(SslProvider.JDK)
                                .trustManager(certificate(folder, SERVER).toFile())
                                .keyManager(
                                        certificate(folder, device).toFile(),
                                        key(folder, device).toFile())
                                .build();
        Login login = Login.ofOneConnection("valve");
        try (BlockingClient client =
                new BlockingClient(
                        tls.context().getSocketFactory().createSocket(),
                        nodes.node(0).address("devices"),
                        login.version(),
                        BlockingClient.DEADLINE)) {
            return client.connect(login.packet()).reason();
        }
    }

    private static void issue(Path folder, String name) throws IOException {
        X509Bundle issued;
        try {
            CertificateBuilder builder =
                    new CertificateBuilder()
                            .ecp256()
                            .notAfter(Instant.now().plusSeconds(Moment.FAR_SECONDS));
            X509Bundle ca =
                    builder.copy()
                            .subject("CN=vendor")
                            .setIsCertificateAuthority(true)
                            .buildSelfSigned();
            issued = builder.subject("CN=" + name).buildIssuedBy(ca);
        } catch (Exception e) {
            throw new IOException(e);
        }
        Files.writeString(certificate(folder, name), issued.getCertificatePEM());
        Files.writeString(key(folder, name), issued.getPrivateKeyPEM());
    }

    private static Path certificate(Path folder, String name) {
        return folder.resolve(name + ".pem");
    }

    private static Path key(Path folder, String name) {
        return folder.resolve(name + ".key");
    }
}
