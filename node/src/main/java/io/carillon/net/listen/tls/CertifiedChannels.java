package io.carillon.net.listen.tls;

import io.carillon.loop.AnyThread;
import io.carillon.net.listen.channel.CertificateRevoked;
import io.carillon.net.listen.channel.ClientCertificate;
import io.netty.channel.Channel;
import java.security.cert.Certificate;
import java.security.cert.X509CRL;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/**
 * The open connections of a listener whose clients have shown a certificate. Where there are
 * revocation lists it remembers the whole chain, and tells a connection when one of it is revoked.
 */
@AnyThread
final class CertifiedChannels {
    private final boolean revocable;
    private final Map<Channel, List<X509Certificate>> chains = new ConcurrentHashMap<>();
    private volatile List<X509CRL> lists;

    /**
     * None yet.
     *
     * @param revocable whether the listener has revocation lists
     */
    CertifiedChannels(boolean revocable, List<X509CRL> lists) {
        this.revocable = revocable;
        this.lists = lists;
    }

    /** The TLS handshake of a channel is over: keeps what its client has shown, if anything. */
    void add(Channel channel, SSLSession session) {
        List<X509Certificate> chain = chain(session);
        if (chain.isEmpty()) {
            return;
        }
        ClientCertificate.keep(channel, chain.getFirst(), end(chain, session.getCreationTime()));
        if (revocable) {
            chains.put(channel, chain);
            channel.closeFuture().addListener(_ -> chains.remove(channel));
            // The lists may be newer than those of the handshake.
            check(channel, chain);
        }
    }

    /**
     * The first end of a certificate of the chain. One that had ended before the handshake was
     * accepted all the same, as those are that stand among the authorities themselves.
     */
    private static @Nullable Instant end(List<X509Certificate> chain, long handshakeMillis) {
        return chain.stream()
                .map(each -> each.getNotAfter().toInstant())
                .filter(end -> end.toEpochMilli() > handshakeMillis)
                .min(Comparator.naturalOrder())
                .orElse(null);
    }

    /** These lists count from now on. */
    void revoke(List<X509CRL> fresh) {
        lists = fresh;
        chains.forEach(this::check);
    }

    private void check(Channel channel, List<X509Certificate> chain) {
        for (X509Certificate each : chain) {
            if (lists.stream().anyMatch(list -> list.isRevoked(each))) {
                String subject = each.getSubjectX500Principal().getName();
                channel.pipeline().fireUserEventTriggered(new CertificateRevoked(subject));
                return;
            }
        }
    }

    private static List<X509Certificate> chain(SSLSession session) {
        try {
            Certificate[] shown = session.getPeerCertificates();
            return Arrays.stream(shown)
                    .filter(X509Certificate.class::isInstance)
                    .map(X509Certificate.class::cast)
                    .toList();
        } catch (SSLPeerUnverifiedException e) {
            return List.of(); // it showed none
        }
    }
}
