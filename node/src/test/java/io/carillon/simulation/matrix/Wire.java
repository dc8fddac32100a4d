package io.carillon.simulation.matrix;

import io.carillon.auth.Authorizer;
import io.carillon.mqtt.codec.DecoderLimits;
import io.carillon.mqtt.codec.MalformedPacket;
import io.carillon.mqtt.codec.PacketDecoder;
import io.carillon.mqtt.codec.PacketEncoder;
import io.carillon.mqtt.codec.Side;
import io.carillon.mqtt.packet.MqttVersion;
import io.carillon.mqtt.packet.Packet;
import io.carillon.net.ConnectionHandler;
import io.carillon.net.connection.ListenerInfo;
import io.carillon.simulation.Serving;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import org.jspecify.annotations.Nullable;

/** An MQTT connection to a node's real connection handler, in bytes. */
public final class Wire {
    private static final ListenerInfo IN_PROCESS =
            new ListenerInfo(
                    "$bridge",
                    ListenerInfo.Transport.IN_PROCESS,
                    ListenerInfo.ClientCertificates.NONE);

    private final Serving node;
    private final EmbeddedChannel channel;
    private final PacketEncoder encoder;
    private final PacketDecoder decoder;
    private final ByteBuf incoming = Unpooled.buffer();

    public Wire(Serving node, MqttVersion version, boolean bridge) {
        this.node = node;
        channel = node.newChannel();
        encoder = new PacketEncoder(version, node.broker.clock(), Side.CLIENT);
        encoder.peer(Integer.MAX_VALUE, true, 0);
        decoder = new PacketDecoder(DecoderLimits.DEFAULT, node.broker.clock(), Side.CLIENT);
        decoder.accepted(version, 0);
        ConnectionHandler handler =
                bridge
                        ? node.connections
                                .ofOwn(
                                        node.broker.limits(),
                                        DecoderLimits.DEFAULT,
                                        SwitchableAcl.access(Authorizer.ALLOW_ALL))
                                .newConnection(IN_PROCESS)
                        : node.connections.newConnection(Serving.LISTENER);
        node.later(() -> channel.pipeline().addLast(handler));
    }

    public boolean isOpenTo(@Nullable Serving running) {
        return node.equals(running) && channel.isOpen();
    }

    public void send(Packet packet) {
        ByteBuf bytes = Unpooled.buffer();
        encoder.encode(packet, bytes);
        node.later(
                () -> {
                    if (channel.isOpen()) {
                        channel.writeInbound(bytes);
                    }
                });
    }

    public @Nullable Packet read() {
        incoming.discardSomeReadBytes();
        for (ByteBuf bytes = channel.readOutbound();
                bytes != null;
                bytes = channel.readOutbound()) {
            incoming.writeBytes(bytes);
            bytes.release();
        }
        try {
            return incoming.isReadable() ? decoder.decode(incoming) : null;
        } catch (MalformedPacket e) {
            throw new AssertionError("the broker sent a malformed packet", e);
        }
    }

    public void close() {
        node.later(
                () -> {
                    var _ = channel.close();
                });
    }
}
