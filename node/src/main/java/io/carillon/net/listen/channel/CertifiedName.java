package io.carillon.net.listen.channel;

import io.netty.channel.Channel;
import io.netty.util.AttributeKey;
import org.jspecify.annotations.Nullable;

/**
 * The common name in the certificate by which a channel's client proved itself to a proxy that the
 * listener believes.
 */
public final class CertifiedName {
    private static final AttributeKey<String> KEY =
            AttributeKey.valueOf(CertifiedName.class, "name");

    private CertifiedName() {}

    /** Keeps what the proxy says of a channel. */
    public static void keep(Channel channel, String name) {
        channel.attr(KEY).set(name);
    }

    /** Null unless a proxy has said one. */
    public static @Nullable String of(Channel channel) {
        // Asking for an attribute makes it: only where there is one.
        return channel.hasAttr(KEY) ? channel.attr(KEY).get() : null;
    }
}
