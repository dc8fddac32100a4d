package io.carillon.net.listen.channel;

import io.netty.channel.Channel;
import io.netty.util.AttributeKey;

/**
 * Marks the channel by which a client goes on that was let in by another one: it counts like any
 * other, and nothing that keeps newcomers away stands in its way.
 */
public final class ContinuedChannel {
    private static final AttributeKey<Boolean> KEY =
            AttributeKey.valueOf(ContinuedChannel.class, "mark");

    private ContinuedChannel() {}

    /** Marks a channel before its pipeline is built. */
    public static void mark(Channel channel) {
        channel.attr(KEY).set(true);
    }

    /** False for nearly all. */
    public static boolean isMarked(Channel channel) {
        return channel.hasAttr(KEY);
    }
}
