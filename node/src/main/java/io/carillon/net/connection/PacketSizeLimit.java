package io.carillon.net.connection;

import io.netty.channel.Channel;
import io.netty.util.AttributeKey;

/** The largest packet that a channel's transport can carry, such as a negotiated DTLS record. */
public final class PacketSizeLimit {
    private static final AttributeKey<Integer> KEY = AttributeKey.valueOf("packetSizeLimit");

    private PacketSizeLimit() {}

    public static void set(Channel channel, int bytes) {
        channel.attr(KEY).set(bytes);
    }

    /** The lower of the configured limit and the channel's own. */
    public static int of(Channel channel, int configured) {
        return channel.hasAttr(KEY) ? Math.min(configured, channel.attr(KEY).get()) : configured;
    }
}
