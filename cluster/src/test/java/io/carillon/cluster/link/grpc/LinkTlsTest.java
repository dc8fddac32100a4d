package io.carillon.cluster.link.grpc;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.carillon.cluster.link.PeerLink;
import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.X509Bundle;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests nodes that authenticate with certificates. */
@Timeout(60)
@Tag("slow")
class LinkTlsTest {
    @TempDir Path folder;
    private X509Bundle authority;

    @BeforeEach
    void makeAuthority() throws Exception {
        authority = authority();
        Files.writeString(folder.resolve("ca.pem"), authority.getCertificatePEM());
    }

    @Test
    void nodesOfOneAuthorityTalk() throws Exception {
        try (GrpcNode a = node("a", files("a", authority));
                GrpcNode b = node("b", files("b", authority))) {
            a.to(b);
            b.to(a);
            a.expect("up b 1");
            b.expect("up a 1");
        }
    }

    @Test
    void aCertificateOfAnotherAuthorityIsNotAccepted() throws Exception {
        try (RefusalTexts texts = new RefusalTexts();
                GrpcNode a = node("a", files("a", authority));
                GrpcNode b = node("b", files("b", authority()))) {
            b.to(a);
            assertNotNull(texts.next("node a at"));
            a.to(b);
            assertNotNull(texts.next("node b at"));
            assertTrue(a.events.isEmpty() && b.events.isEmpty());
        }
    }

    @Test
    void aBundleTrustsTheOldAndTheNewCaOfTheSameName() throws Exception {
        X509Bundle next = authority();
        Files.writeString(
                folder.resolve("ca.pem"), authority.getCertificatePEM() + next.getCertificatePEM());
        try (GrpcNode a = node("a", files("a", authority));
                GrpcNode b = node("b", files("b", next))) {
            a.to(b);
            b.to(a);
            a.expect("up b 1");
            b.expect("up a 1");
        }
    }

    @Test
    void anExpiredCaIsAcceptedOnlyWhereItIsAllowed() throws Exception {
        X509Bundle expired =
                new CertificateBuilder()
                        .ecp256()
                        .subject("CN=Expired")
                        .notAfter(Instant.now().minusSeconds(60))
                        .setIsCertificateAuthority(true)
                        .buildSelfSigned();
        Files.writeString(folder.resolve("ca.pem"), expired.getCertificatePEM());
        LinkTls strict = files("a", expired);
        LinkTls lenient =
                new LinkTls(
                        strict.certificate(),
                        strict.privateKey(),
                        strict.authority(),
                        strict.reader(),
                        false,
                        true);
        try (RefusalTexts texts = new RefusalTexts();
                GrpcNode a = node("a", strict);
                GrpcNode b = node("b", lenient);
                GrpcNode c = node("c", lenient)) {
            a.to(b);
            assertNotNull(texts.next("tls.allowExpiredCa"));
            b.to(c);
            c.to(b);
            c.expect("up b 1");
            assertTrue(a.events.isEmpty());
        }
    }

    @Test
    void aPlainNodeIsNotAccepted() throws Exception {
        try (RefusalTexts texts = new RefusalTexts();
                GrpcNode a = node("a", files("a", authority));
                GrpcNode b = GrpcNode.start("b")) {
            b.to(a);
            assertNotNull(texts.next("node a at"));
            a.to(b);
            assertNotNull(texts.next("node b at"));
            assertTrue(a.events.isEmpty() && b.events.isEmpty());
        }
    }

    @Test
    void changedFilesAreTakenUpForNewConnections() throws Exception {
        LinkTls wrong = files("b", authority());
        try (RefusalTexts texts = new RefusalTexts();
                GrpcNode a = node("a", files("a", authority));
                GrpcNode b = node("b", wrong)) {
            a.to(b);
            assertNotNull(texts.next("node b at"));
            await().atMost(1, TimeUnit.MINUTES)
                    .until(
                            () ->
                                    a.grpc.links()
                                            .failures()
                                            .toString()
                                            .startsWith("{b=TLS failure: "));
            files("b", authority);
            b.grpc.reloadCertificates();
            a.expect("up b 1");
            assertEquals(Map.of(), a.grpc.links().failures());
            // An invalid certificate is not loaded.
            Files.writeString(wrong.certificate(), "nonsense");
            Files.writeString(wrong.authority(), authority().getCertificatePEM());
            assertThrows(LinkException.class, b.grpc::reloadCertificates);
            b.to(a);
            b.expect("up a 1");
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 2})
    void removingACaClosesItsLinksInBothDirectionsAndNoOthers(int lane) throws Exception {
        X509Bundle removed = authority();
        Files.writeString(
                folder.resolve("ca.pem"),
                authority.getCertificatePEM() + removed.getCertificatePEM());
        try (GrpcNode a = node("a", files("a", authority));
                GrpcNode b = node("b", files("b", removed));
                GrpcNode c = node("c", files("c", authority))) {
            link(a, b, lane);
            link(a, c, lane);
            Files.writeString(folder.resolve("ca.pem"), authority.getCertificatePEM());
            a.grpc.reloadCertificates();
            a.expect("down b");
            b.expect("down a");
            files("b", authority);
            b.grpc.reloadCertificates();
            a.expect("up b 1");
            b.expect("up a 1");
            assertTrue(c.events.isEmpty(), c.events::toString);
        }
    }

    @Test
    void aCaThatIsReplacedWithItsCertificateStaysTrustedWhileTheOthersFollow() throws Exception {
        try (GrpcNode a = node("a", files("a", authority));
                GrpcNode b = node("b", files("b", authority))) {
            link(a, b, 0);

            renewCaOf("a");
            a.grpc.reloadCertificates();
            a.grpc.reloadCertificates();

            a.grpc.tls().orElseThrow().verify(certificateOf("b"));
            a.grpc.tls().orElseThrow().verify(certificateOf("a"));
            assertTrue(a.events.isEmpty() && b.events.isEmpty());
        }
    }

    @Test
    void aReplacedCaIsDistrustedAfterTheGracePeriod() throws Exception {
        try (GrpcNode a = node("a", files("a", authority));
                GrpcNode b = node("b", files("b", authority))) {
            link(a, b, 0);

            X509Bundle renewed = renewCaOf("a");
            a.grpc.reloadCertificates(Duration.ofMillis(1));

            a.expect("down b");
            b.expect("down a");
            files("b", renewed);
            b.grpc.reloadCertificates();
            a.expect("up b 1");
            b.expect("up a 1");
        }
    }

    private X509Bundle renewCaOf(String name) throws Exception {
        X509Bundle renewed = authority();
        Files.writeString(folder.resolve("ca.pem"), renewed.getCertificatePEM());
        files(name, renewed);
        return renewed;
    }

    private List<X509Certificate> certificateOf(String name) throws Exception {
        return List.of(new PlainFiles().authorities(folder.resolve(name + ".pem")));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 2})
    void aNodeThatAllowsPlaintextLinksToNodesWithAndWithoutTls(int lane) throws Exception {
        LinkTls files = files("a", authority);
        try (GrpcNode a =
                        node(
                                "a",
                                new LinkTls(
                                        files.certificate(),
                                        files.privateKey(),
                                        files.authority(),
                                        files.reader(),
                                        true,
                                        false));
                GrpcNode b = GrpcNode.start("b");
                GrpcNode c = node("c", files("c", authority))) {
            link(a, b, lane);
            link(a, c, lane);
        }
    }

    private static void link(GrpcNode one, GrpcNode other, int lane) throws Exception {
        one.lane = lane;
        other.lane = lane;
        PeerLink link = one.to(other);
        other.to(one);
        one.expect("up " + other.name + " 1");
        other.expect("up " + one.name + " 1");
        link.call((byte) 1, new byte[0], 30_000).get();
        assertEquals("link-" + lane, other.receivedOn);
    }

    @Test
    void aFileThatIsNoGoodIsNamed() throws Exception {
        LinkTls files = files("a", authority);
        LinkTls missing =
                new LinkTls(
                        folder.resolve("none.pem"),
                        files.privateKey(),
                        files.authority(),
                        new PlainFiles(),
                        false,
                        false);
        LinkException e = assertThrows(LinkException.class, () -> node("a", missing));
        assertTrue(e.getMessage().contains("none.pem"), e.getMessage());
        Files.writeString(folder.resolve("ca.pem"), "nonsense");
        e = assertThrows(LinkException.class, () -> node("a", files));
        assertTrue(e.getMessage().contains("ca.pem"), e.getMessage());
    }

    private static GrpcNode node(String name, LinkTls tls) throws LinkException {
        return new GrpcNode(name, 0, GrpcNode.identity(name, "test", 1), Optional.of(tls));
    }

    private static X509Bundle authority() throws Exception {
        return new CertificateBuilder()
                .ecp256()
                .subject("CN=Cluster Authority")
                .setIsCertificateAuthority(true)
                .buildSelfSigned();
    }

    private LinkTls files(String name, X509Bundle signer) throws Exception {
        X509Bundle bundle =
                new CertificateBuilder().ecp256().subject("CN=" + name).buildIssuedBy(signer);
        Path certificate = folder.resolve(name + ".pem");
        Path key = folder.resolve(name + ".key");
        Files.writeString(certificate, bundle.getCertificatePathPEM());
        Files.writeString(key, bundle.getPrivateKeyPEM());
        return new LinkTls(
                certificate, key, folder.resolve("ca.pem"), new PlainFiles(), false, false);
    }
}
