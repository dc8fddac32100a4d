package io.carillon.bridge;

import io.carillon.config.bridge.BridgeConfig;
import io.carillon.mqtt.codec.DecoderLimits;
import io.netty.channel.Channel;
import io.netty.channel.EventLoop;
import java.time.InstantSource;

/**
 * The settings that all connections of a bridge share.
 *
 * @param sessionId its client id at this broker
 * @param transport of connections to other brokers, as the event loop has it
 * @param packetBytesMax the largest packet of the other broker that this one takes
 */
record Setup(
        BridgeConfig config,
        String sessionId,
        TopicMappings out,
        TopicMappings in,
        BridgeHost home,
        EventLoop loop,
        Class<? extends Channel> transport,
        int packetBytesMax,
        InstantSource clock) {

    String name() {
        return config.name();
    }

    /**
     * All that the standard allows, up to a size: what else is wrong, the receiving broker says.
     */
    DecoderLimits decoding(int bytesMax) {
        return new DecoderLimits(bytesMax, bytesMax, 65_535, 65_535, 65_535, 65_535, 65_535, false);
    }
}
