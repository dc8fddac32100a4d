package io.carillon.streambench;

import io.carillon.mqtt.codec.PacketEncoder;
import io.carillon.mqtt.codec.Side;
import io.carillon.mqtt.packet.Message;
import io.carillon.mqtt.packet.MqttVersion;
import io.carillon.mqtt.packet.Puback;
import io.carillon.mqtt.packet.Publish;
import io.carillon.mqtt.packet.QoS;
import io.carillon.mqtt.packet.ReasonCode;
import io.carillon.mqtt.packet.Topic;
import io.carillon.net.client.BlockingClient;
import io.carillon.testing.HarnessException;
import io.carillon.testing.cluster.ClusterNode;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.time.InstantSource;
import java.util.SplittableRandom;
import java.util.function.Function;

/** Publishes random QoS 1 messages for many devices over one connection. */
final class Devices implements AutoCloseable {
    private static final int BATCH = 500;
    private static final int WINDOW = 4 * BATCH;

    private final BlockingClient client;
    private final PacketEncoder encoder =
            new PacketEncoder(MqttVersion.V5, InstantSource.system(), Side.CLIENT);
    private final SplittableRandom random = new SplittableRandom(1);
    private final String prefix;
    private final Function<SplittableRandom, byte[]> payloads;

    Devices(ClusterNode node, String prefix, int payloadBytes) throws IOException {
        this(
                node,
                prefix,
                random -> {
                    byte[] bytes = new byte[payloadBytes];
                    random.nextBytes(bytes);
                    return bytes;
                });
    }

    Devices(ClusterNode node, String prefix, Function<SplittableRandom, byte[]> payloads)
            throws IOException {
        this.prefix = prefix;
        this.payloads = payloads;
        client = new BlockingClient(node.mqtt(), MqttVersion.V5);
        client.connect("gateway-" + prefix);
    }

    static String topic(String prefix, int device) {
        return prefix + "/" + device + "/data";
    }

    /** The devices take turns. Returns when all messages are acknowledged. */
    void publish(int messages, int devices) throws IOException {
        ByteBuf batch = Unpooled.buffer();
        int sent = 0;
        for (int acknowledged = 0; acknowledged < messages; acknowledged++) {
            while (sent < messages && sent - acknowledged + BATCH <= WINDOW) {
                for (int end = Math.min(messages, sent + BATCH); sent < end; sent++) {
                    encoder.encode(packet(sent % devices, 1 + sent % WINDOW), batch);
                }
                client.send(ByteBufUtil.getBytes(batch));
                batch.clear();
            }
            Puback ack = client.expect(Puback.class);
            if (ack.reason() != ReasonCode.SUCCESS) {
                throw new HarnessException("a message was not stored: " + ack);
            }
        }
    }

    private Publish packet(int device, int packetId) {
        byte[] payload = payloads.apply(random);
        return new Publish(
                Message.of(Topic.of(topic(prefix, device)), payload),
                QoS.AT_LEAST_ONCE,
                false,
                false,
                packetId);
    }

    @Override
    public void close() {
        client.close();
    }
}
