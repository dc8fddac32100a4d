package io.carillon.net.listen.channel;

import io.netty.channel.Channel;
import io.netty.util.AttributeKey;
import org.jspecify.annotations.Nullable;

/** Marks channels whose HTTP request came by a proxy, with the header that says so. */
public final class ForwardedRequest {
    private static final AttributeKey<String> KEY =
            AttributeKey.valueOf(ForwardedRequest.class, "header");

    private ForwardedRequest() {}

    public static void keep(Channel channel, String header) {
        channel.attr(KEY).set(header);
    }

    /** The header's name; null if no proxy has said so. */
    public static @Nullable String headerOf(Channel channel) {
        // Asking for an attribute makes it: only where there is one.
        return channel.hasAttr(KEY) ? channel.attr(KEY).get() : null;
    }
}
