package io.carillon.cluster.link.grpc;

import io.carillon.cluster.tls.PeerTls;
import io.carillon.pem.ChainTrust;
import io.grpc.ChannelCredentials;
import io.grpc.InsecureChannelCredentials;
import io.grpc.InsecureServerCredentials;
import io.grpc.ServerCredentials;
import io.grpc.TlsChannelCredentials;
import io.grpc.TlsServerCredentials;
import io.grpc.netty.GrpcSslContexts;
import io.grpc.util.AdvancedTlsX509KeyManager;
import io.grpc.util.AdvancedTlsX509TrustManager;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import java.io.IOException;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.KeyStore.PrivateKeyEntry;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The TLS credentials of incoming and outgoing links, read from files; or none, for plaintext. */
final class LinkCredentials {
    /** Kubelets deliver a changed Secret within two minutes of each other. */
    static final Duration REPLACED_CA_GRACE = Duration.ofMinutes(10);

    private static final Logger LOG = LoggerFactory.getLogger("io.carillon.cluster.link.grpc");

    private final Optional<LinkTls> tls;
    private final AdvancedTlsX509KeyManager keys = new AdvancedTlsX509KeyManager();
    private final AdvancedTlsX509TrustManager trust;
    private volatile @Nullable PeerTls peerTls;
    private volatile @Nullable SslContext optionalServer;
    private LinkTls.Loaded loaded = new LinkTls.Loaded(List.of(), List.of());

    /** CAs that have left the file, but whose certificates the other nodes may still present. */
    private final List<X509Certificate> replaced = new ArrayList<>();

    /**
     * Reads the files.
     *
     * @throws LinkException if one is missing or invalid
     */
    LinkCredentials(Optional<LinkTls> tls) throws LinkException {
        this.tls = tls;
        this.trust = newTrust();
        reload(REPLACED_CA_GRACE);
    }

    Optional<PeerTls> peerTls() {
        return Optional.ofNullable(peerTls);
    }

    /** True if peers with and without TLS are accepted. */
    boolean isOptional() {
        return tls.filter(LinkTls::allowsPlaintext).isPresent();
    }

    /** The context for {@link OptionalTls}, if TLS is optional. */
    Optional<SslContext> optionalServer() {
        return Optional.ofNullable(optionalServer);
    }

    /** Rechecks a session's CA, because a resumed session skips the trust manager. */
    boolean rejects(@Nullable SSLSession session) {
        return session != null && peerTls().filter(each -> each.trusts(session)).isEmpty();
    }

    ServerCredentials server() {
        return tls.isEmpty() || isOptional()
                ? InsecureServerCredentials.create()
                : TlsServerCredentials.newBuilder()
                        .keyManager(keys)
                        .trustManager(trust)
                        .clientAuth(TlsServerCredentials.ClientAuth.REQUIRE)
                        .build();
    }

    ChannelCredentials channel() {
        return tls.isEmpty()
                ? InsecureChannelCredentials.create()
                : TlsChannelCredentials.newBuilder().keyManager(keys).trustManager(trust).build();
    }

    /**
     * Replaces certificate, key and CAs together, or none of them.
     *
     * @param grace how long this node's previous CA stays trusted, if the files change to another
     *     without an overlap
     */
    synchronized LinkTls.Loaded reload(Duration grace) throws LinkException {
        if (tls.isPresent()) {
            read(tls.get(), grace);
        }
        return loaded;
    }

    /**
     * Validates the whole chain, because gRPC's trust manager does not check the CA certificates
     * themselves.
     */
    private final class WholeChain
            implements AdvancedTlsX509TrustManager.SslSocketAndEnginePeerVerifier {
        @Override
        public void verifyPeerCertificate(X509Certificate[] chain, String authType, Socket socket)
                throws CertificateException {
            peerTls().orElseThrow().verify(List.of(chain));
        }

        @Override
        public void verifyPeerCertificate(
                X509Certificate[] chain, String authType, SSLEngine engine)
                throws CertificateException {
            peerTls().orElseThrow().verify(List.of(chain));
        }
    }

    private AdvancedTlsX509TrustManager newTrust() throws LinkException {
        try {
            return AdvancedTlsX509TrustManager.newBuilder()
                    .setVerification(
                            AdvancedTlsX509TrustManager.Verification.CERTIFICATE_ONLY_VERIFICATION)
                    .setSslSocketAndEnginePeerVerifier(new WholeChain())
                    .build();
        } catch (CertificateException e) {
            throw new LinkException("this JVM cannot verify certificates: " + e.getMessage(), e);
        }
    }

    private void read(LinkTls files, Duration grace) throws LinkException {
        try {
            X509Certificate[] authorities = files.reader().authorities(files.authority());
            PrivateKeyEntry own = files.reader().identity(files.certificate(), files.privateKey());
            X509Certificate[] chain =
                    Arrays.stream(own.getCertificateChain())
                            .map(X509Certificate.class::cast)
                            .toArray(X509Certificate[]::new);
            keys.updateIdentityCredentials(chain, own.getPrivateKey());
            LinkTls.Loaded next = new LinkTls.Loaded(List.of(chain), List.of(authorities));
            keepReplacedCa(next, grace);
            loaded = next;
            applyTrust();
            if (isOptional()) {
                optionalServer =
                        GrpcSslContexts.configure(SslContextBuilder.forServer(keys))
                                .trustManager(trust)
                                .clientAuth(ClientAuth.REQUIRE)
                                .build();
            }
        } catch (IOException | GeneralSecurityException | IllegalArgumentException e) {
            throw new LinkException("links between nodes cannot use TLS: " + e.getMessage(), e);
        }
    }

    /**
     * A CA that is renewed with a new key arrives together with its certificate, and not on all
     * nodes at once. Dropping the previous one now would close every link of this node.
     */
    private void keepReplacedCa(LinkTls.Loaded next, Duration grace) {
        List<X509Certificate> previous = anchors(loaded.chain(), loaded.authorities());
        if (previous.isEmpty()
                || !anchors(loaded.chain(), next.authorities()).isEmpty()
                || !anchors(next.chain(), loaded.authorities()).isEmpty()) {
            return;
        }
        LOG.info(
                "cluster.tls has changed to another CA; the previous one stays trusted for {} s, until the other"
                        + " nodes have changed too. Restart this node to distrust it now",
                grace.toSeconds());
        replaced.addAll(previous);
        CompletableFuture.delayedExecutor(grace.toMillis(), TimeUnit.MILLISECONDS)
                .execute(() -> distrust(previous));
    }

    /** The CAs among these that vouch for the chain. */
    private List<X509Certificate> anchors(
            List<X509Certificate> chain, List<X509Certificate> authorities) {
        try {
            return new ChainTrust(authorities, tls.orElseThrow().allowsExpiredCa())
                    .verify(chain)
                    .anchors();
        } catch (CertificateException _) {
            return List.of();
        }
    }

    private synchronized void distrust(List<X509Certificate> authorities) {
        authorities.forEach(replaced::remove);
        try {
            applyTrust();
        } catch (IOException | GeneralSecurityException e) {
            LOG.error("the previous CA of cluster.tls is still trusted; restart this node", e);
        }
    }

    private void applyTrust() throws IOException, GeneralSecurityException {
        List<X509Certificate> all =
                Stream.concat(loaded.authorities().stream(), replaced.stream()).toList();
        trust.updateTrustCredentials(all.toArray(X509Certificate[]::new));
        PeerTls shared = peerTls;
        if (shared == null) {
            peerTls = new PeerTls(keys, all, isOptional(), tls.orElseThrow().allowsExpiredCa());
        } else {
            shared.trust(all);
        }
    }
}
