package io.carillon.node.init;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.carillon.pem.CertificateAuthority;
import io.carillon.pem.CertificateFile;
import io.carillon.pem.ChainTrust;
import io.carillon.pem.GeneratedCertificates;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.KeyPair;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.cert.X509Certificate;
import java.util.Base64;
import java.util.List;
import java.util.stream.Stream;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.bouncycastle.pkcs.jcajce.JcaPKCS10CertificationRequestBuilder;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Issuing and renewing in the directory of {@code carillon init}. */
final class CaCommandTest {
    @TempDir Path directory;

    @BeforeEach
    void init() {
        PrintStream nowhere = new PrintStream(OutputStream.nullOutputStream(), false, UTF_8);
        assertEquals(
                0,
                InitCommand.run(
                        List.of("a.test", "192.0.2.1", "--dir", directory.toString()),
                        nowhere,
                        nowhere));
    }

    private String run(int exit, String expected, String line) {
        var bytes = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(bytes, true, UTF_8);
        int status =
                CaCommand.run(
                        Stream.of((line + " --dir DIR").split(" "))
                                .map(word -> word.replace("DIR", directory.toString()))
                                .toList(),
                        out,
                        out);
        String output = bytes.toString(UTF_8);
        assertTrue(status == exit && output.contains(expected), output);
        return output;
    }

    private X509Certificate verified(String name) throws Exception {
        List<X509Certificate> chain = CertificateFile.read(directory.resolve(name + ".pem"));
        return new ChainTrust(CertificateFile.read(directory.resolve("ca.pem")), false)
                .verify(chain)
                .chain()
                .getFirst();
    }

    private String permissions(String file) throws IOException {
        return PosixFilePermissions.toString(
                Files.getPosixFilePermissions(directory.resolve(file)));
    }

    @Test
    void onlyExpiringCertificatesAreListedAndRenewed() throws Exception {
        Files.writeString(directory.resolve("fleet"), "a\r\n\r\nb\r\n");
        run(0, "b.pem", "issue --names DIR/fleet --days 10");
        run(0, "when the CA expires", "issue c --days 30000");
        X509Certificate before = verified("devices/a");
        assertEquals(NewFiles.PRIVATE, permissions("devices/a.key"));
        assertEquals(3, run(0, "devices/a.pem", "list --expiring 30").lines().count());
        assertEquals(2, run(0, "Renewed", "renew --expiring 30").lines().count());
        run(0, "No certificate is due", "renew --expiring 30");
        assertEquals(before.getPublicKey(), verified("devices/a").getPublicKey());
        assertEquals(List.of("1.3.6.1.5.5.7.3.2"), verified("devices/a").getExtendedKeyUsage());
        assertEquals(
                before, verified("devices/previous/a." + before.getSerialNumber().toString(16)));
        assertEquals(
                1,
                run(0, "cert revoke --key ", "issue a --replace")
                        .lines()
                        .filter(line -> line.contains("revoke"))
                        .count());
        assertNotEquals(before.getPublicKey(), verified("devices/a").getPublicKey());
    }

    @Test
    void oneMistakeWritesNothing() throws Exception {
        run(0, "Issued", "issue a");
        run(1, "already has", "issue b a");
        run(1, "not a device name", "issue b ../ca");
        run(1, "--days", "issue b --days 0");
        run(1, "does not match", "issue b --ca-key DIR/server.key");
        run(1, "no CERTIFICATE REQUEST", "issue b --csr DIR/ca.pem");
        assertEquals(List.of("a"), new CaDirectory(directory).deviceNames());
        Files.writeString(
                directory.resolve("devices/a.pem"),
                GeneratedCertificates.forHosts(List.of("a")).certificate());
        run(1, "its own CA", "renew a");
    }

    @Test
    void aRequestProvesItsKeyAndChoosesNothingElse() throws Exception {
        KeyPair keys = CertificateAuthority.newKeys();
        request(keys.getPublic(), CertificateAuthority.newKeys().getPrivate());
        run(1, "signature is wrong", "issue a --csr DIR/a.csr");
        request(keys.getPublic(), keys.getPrivate());
        run(0, "Issued", "issue --csr DIR");
        assertFalse(run(0, "The key is unchanged", "issue --csr DIR --replace").contains(" --key"));
        assertEquals(keys.getPublic(), verified("devices/a").getPublicKey());
        assertEquals("CN=a", verified("devices/a").getSubjectX500Principal().getName());
    }

    private void request(PublicKey key, PrivateKey signer) throws Exception {
        byte[] der =
                new JcaPKCS10CertificationRequestBuilder(new X500Principal("CN=admin"), key)
                        .build(new JcaContentSignerBuilder("SHA256withECDSA").build(signer))
                        .getEncoded();
        Files.writeString(
                directory.resolve("a.csr"),
                "-----BEGIN CERTIFICATE REQUEST-----\n"
                        + Base64.getMimeEncoder().encodeToString(der)
                        + "\n-----END CERTIFICATE REQUEST-----\n");
    }

    @Test
    void theServerKeepsItsKeyAndGetsNewNames() throws Exception {
        PublicKey key = verified("server").getPublicKey();
        run(1, "not among", "renew-server --remove b.test");
        run(0, "Renewed", "renew-server B.test --remove a.test");
        assertEquals(
                "[[2, 192.0.2.1], [2, b.test], [7, 192.0.2.1]]",
                verified("server").getSubjectAlternativeNames().toString());
        assertEquals(key, verified("server").getPublicKey());
        assertEquals(NewFiles.PUBLIC, permissions("server.pem"));
    }
}
