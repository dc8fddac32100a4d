package io.carillon.net.listen.channel;

import io.netty.channel.Channel;
import io.netty.util.AttributeKey;

/**
 * Marks a channel on which an already accepted client continues. It counts towards the limits like
 * any other, but is never refused by them.
 */
public final class ContinuedChannel {
    private static final AttributeKey<Boolean> KEY =
            AttributeKey.valueOf(ContinuedChannel.class, "mark");

    private ContinuedChannel() {}

    /** Marks a channel before its pipeline is built. */
    public static void mark(Channel channel) {
        channel.attr(KEY).set(true);
    }

    public static boolean isMarked(Channel channel) {
        return channel.hasAttr(KEY);
    }
}
