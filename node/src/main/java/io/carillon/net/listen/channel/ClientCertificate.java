package io.carillon.net.listen.channel;

import io.netty.channel.Channel;
import io.netty.util.AttributeKey;
import java.security.cert.X509Certificate;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The certificate by which a channel's client proved itself in the TLS handshake: an authority that
 * the listener trusts signed it, and the client has its key. With {@code clientFingerprints}, only
 * the latter is proven.
 */
public final class ClientCertificate {
    private static final AttributeKey<X509Certificate> KEY =
            AttributeKey.valueOf(ClientCertificate.class, "KEY");

    private static final AttributeKey<Instant> END =
            AttributeKey.valueOf(ClientCertificate.class, "END");

    private ClientCertificate() {}

    /** The certificate; null without TLS, before its handshake, and if the client has none. */
    public static @Nullable X509Certificate of(Channel channel) {
        // Asking for an attribute makes it: only where there is one.
        return channel.hasAttr(KEY) ? channel.attr(KEY).get() : null;
    }

    /**
     * When it ends, or the first one above it by which it was accepted; null if there is none, or
     * the listener accepts it whatever its time is.
     */
    public static @Nullable Instant end(Channel channel) {
        return channel.hasAttr(END) ? channel.attr(END).get() : null;
    }

    public static void keep(Channel channel, X509Certificate certificate, @Nullable Instant end) {
        channel.attr(KEY).set(certificate);
        if (end != null) {
            channel.attr(END).set(end);
        }
    }
}
