package io.carillon.embedded;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.MACSigner;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.X509Bundle;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Date;
import java.util.Map;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import org.bouncycastle.crypto.generators.OpenBSDBCrypt;
import org.eclipse.paho.mqttv5.client.MqttConnectionOptions;
import org.eclipse.paho.mqttv5.common.MqttException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Settings that work once an application has added the library that they need. */
final class LibraryIT {
    @TempDir private Path folder;

    @Test
    void tls() throws Exception {
        X509Bundle bundle =
                new CertificateBuilder()
                        .subject("CN=broker")
                        .addSanIpAddress("127.0.0.1")
                        .setIsCertificateAuthority(true)
                        .buildSelfSigned();
        SSLContext trust = SSLContext.getInstance("TLS");
        trust.init(null, new TrustManager[] {bundle.toTrustManager()}, null);
        MqttConnectionOptions options = new MqttConnectionOptions();
        options.setSocketFactory(trust.getSocketFactory());

        try (Carillon broker =
                Carillon.start(
                        Map.of(
                                "listeners.tls.type",
                                "mqtts",
                                "listeners.tls.bind",
                                "127.0.0.1:0",
                                "listeners.tls.tls.certificate",
                                file("server.pem", bundle.getCertificatePEM()),
                                "listeners.tls.tls.privateKey",
                                file("server.key", bundle.getPrivateKeyPEM())))) {
            assertServed("ssl://127.0.0.1:" + broker.address("tls").getPort(), options);
        }
    }

    @Test
    void passwords() throws Exception {
        String hash = OpenBSDBCrypt.generate("secret".toCharArray(), new byte[16], 4);

        try (Carillon broker =
                Carillon.start(
                        Map.of("auth.passwords.file", file("users", "ada:" + hash + "\n")))) {
            assertServed(broker.uri(), login("secret"));
            MqttException refused =
                    assertThrows(
                            MqttException.class,
                            () -> new Client(broker.uri(), "client", login("wrong")));
            assertEquals(0x86, refused.getReasonCode());
        }
    }

    @Test
    void tokens() throws Exception {
        String secret = "0123456789abcdef".repeat(2);
        SignedJWT token =
                new SignedJWT(
                        new JWSHeader(JWSAlgorithm.HS256),
                        new JWTClaimsSet.Builder()
                                .subject("ada")
                                .expirationTime(Date.from(Instant.now().plusSeconds(600)))
                                .build());
        token.sign(new MACSigner(secret));

        try (Carillon broker =
                Carillon.start(
                        Map.of(
                                "auth.jwt.secretFile",
                                file("secret", secret),
                                "auth.jwt.algorithms",
                                "HS256"))) {
            assertServed(broker.uri(), login(token.serialize()));
        }
    }

    private static void assertServed(String uri, MqttConnectionOptions options) throws Exception {
        try (Client client = new Client(uri, "client", options)) {
            client.subscribe("echo", 1);
            client.publish("echo", "hi", 1, false);
            assertEquals("echo hi qos 1", client.next());
        }
    }

    private static MqttConnectionOptions login(String password) {
        MqttConnectionOptions options = new MqttConnectionOptions();
        options.setUserName("ada");
        options.setPassword(password.getBytes(UTF_8));
        return options;
    }

    private String file(String name, String text) throws Exception {
        return Files.writeString(folder.resolve(name), text).toString();
    }
}
