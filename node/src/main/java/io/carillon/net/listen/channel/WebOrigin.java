package io.carillon.net.listen.channel;

import io.netty.channel.Channel;
import io.netty.util.AttributeKey;
import org.jspecify.annotations.Nullable;

/**
 * The origin of the web page for which a browser opened a channel, as the browser reports it.
 * Source: RFC 6454, 7.
 */
public final class WebOrigin {
    private static final AttributeKey<String> KEY = AttributeKey.valueOf(WebOrigin.class, "origin");

    private WebOrigin() {}

    public static void keep(Channel channel, String origin) {
        channel.attr(KEY).set(origin);
    }

    /** Returns null if the request had no Origin header. */
    public static @Nullable String of(Channel channel) {
        // Check first, because attr() creates a missing attribute.
        return channel.hasAttr(KEY) ? channel.attr(KEY).get() : null;
    }
}
