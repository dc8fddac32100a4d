package io.carillon.net.listen.tls;

import io.carillon.loop.AnyThread;
import io.carillon.net.listen.channel.CertificateRevoked;
import io.carillon.net.listen.channel.ClientCertificate;
import io.carillon.pem.CertificateChain;
import io.carillon.pem.ChainTrust;
import io.netty.channel.Channel;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import javax.net.ssl.SSLSession;

/**
 * A listener's open connections with a client certificate, which are checked again after each
 * reload.
 */
@AnyThread
final class CertifiedChannels {
    private final Map<Channel, ChainTrust.Verified> chains = new ConcurrentHashMap<>();
    private final boolean byFingerprint;
    private volatile ChainTrust trust;

    CertifiedChannels(ChainTrust trust, boolean byFingerprint) {
        this.byFingerprint = byFingerprint;
        this.trust = trust;
    }

    /**
     * Verifies and keeps the client's certificate, if it has one, after a full or resumed
     * handshake.
     */
    void add(Channel channel, SSLSession session) throws CertificateException {
        List<X509Certificate> chain = CertificateChain.ofPeer(session);
        if (chain.isEmpty()) {
            return;
        }
        if (byFingerprint) {
            X509Certificate leaf = chain.getFirst();
            Optional<String> invalid = CertificateChain.invalidAt(leaf, Instant.now());
            if (invalid.isPresent()) {
                throw new CertificateException(invalid.get());
            }
            ClientCertificate.keep(channel, leaf, leaf.getNotAfter().toInstant());
            return;
        }
        ChainTrust used = trust;
        ChainTrust.Verified verified = used.verify(chain);
        chains.put(channel, verified);
        channel.closeFuture().addListener(_ -> chains.remove(channel));
        if (!used.equals(trust)) { // a concurrent reload may have missed this channel
            trust.recheck(verified);
        }
        ClientCertificate.keep(
                channel,
                chain.getFirst(),
                verified.expiry().equals(Instant.MAX) ? null : verified.expiry());
    }

    /** Notifies the connections whose certificate was revoked, or whose CA was removed. */
    void reloaded(ChainTrust fresh) {
        trust = fresh;
        chains.forEach(
                (channel, verified) -> {
                    try {
                        chains.replace(channel, fresh.recheck(verified));
                    } catch (CertificateException e) {
                        channel.pipeline()
                                .fireUserEventTriggered(
                                        new CertificateRevoked(String.valueOf(e.getMessage())));
                    }
                });
    }
}
