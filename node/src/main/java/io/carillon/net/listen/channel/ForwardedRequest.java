package io.carillon.net.listen.channel;

import io.netty.channel.Channel;
import io.netty.util.AttributeKey;
import org.jspecify.annotations.Nullable;

/** Marks a channel whose HTTP request came through a proxy, with the header that revealed it. */
public final class ForwardedRequest {
    private static final AttributeKey<String> KEY =
            AttributeKey.valueOf(ForwardedRequest.class, "header");

    private ForwardedRequest() {}

    public static void keep(Channel channel, String header) {
        channel.attr(KEY).set(header);
    }

    /** Returns the header's name, or null if the request had no such header. */
    public static @Nullable String headerOf(Channel channel) {
        // Check first, because attr() creates a missing attribute.
        return channel.hasAttr(KEY) ? channel.attr(KEY).get() : null;
    }
}
