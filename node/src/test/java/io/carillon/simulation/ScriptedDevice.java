package io.carillon.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.carillon.mqtt.packet.Connack;
import io.carillon.mqtt.packet.Connect;
import io.carillon.mqtt.packet.ConnectProperties;
import io.carillon.mqtt.packet.Message;
import io.carillon.mqtt.packet.MqttVersion;
import io.carillon.mqtt.packet.Packet;
import io.carillon.mqtt.packet.Pingresp;
import io.carillon.mqtt.packet.Puback;
import io.carillon.mqtt.packet.Pubcomp;
import io.carillon.mqtt.packet.Publish;
import io.carillon.mqtt.packet.Pubrec;
import io.carillon.mqtt.packet.Pubrel;
import io.carillon.mqtt.packet.QoS;
import io.carillon.mqtt.packet.Subscribe;
import io.carillon.mqtt.packet.SubscriptionOptions;
import io.carillon.mqtt.packet.Topic;
import io.carillon.mqtt.packet.Unsuback;
import io.carillon.mqtt.packet.UserProperties;
import io.carillon.mqtt.packet.Will;
import io.carillon.simulation.world.ClientCodec;
import io.carillon.simulation.world.SimNode;
import io.carillon.simulation.world.SimSocket;
import io.carillon.simulation.world.World;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** A client that publishes numbered messages, and records the numbers that it receives. */
final class ScriptedDevice implements SimSocket.Listener {
    /** The number of a message without a payload. */
    static final int EMPTY = -1;

    private final World world;
    final SimSocket socket;
    private final ClientCodec codec;
    private final List<Packet> acknowledgements = new ArrayList<>();
    final List<Integer> atQos0 = new ArrayList<>();
    final List<Integer> numbers = new ArrayList<>();
    final List<byte[]> payloads = new ArrayList<>();
    final List<Integer> acknowledged = new ArrayList<>();

    /** Like {@link #numbers}, but with a QoS 2 message at its PUBREL, where Paho delivers it. */
    final List<Integer> released = new ArrayList<>();

    private final Map<Integer, Integer> unreleased = new HashMap<>();
    boolean acknowledges;
    boolean connected;
    boolean unsubscribed;
    int pings;

    /** Creates a device, which uses MQTT 3.1.1 if the Receive Maximum is 0. */
    ScriptedDevice(
            World world,
            SimNode node,
            String id,
            boolean clean,
            int keepAlive,
            int receiveMaximum) {
        this(world, node, id, clean, keepAlive, receiveMaximum, null);
    }

    ScriptedDevice(
            World world,
            SimNode node,
            String id,
            boolean clean,
            int keepAlive,
            int receiveMaximum,
            Will will) {
        this(world, node, id, clean, keepAlive, receiveMaximum, will, true);
    }

    ScriptedDevice(
            World world,
            SimNode node,
            String id,
            boolean clean,
            int keepAlive,
            int receiveMaximum,
            Will will,
            boolean acknowledges) {
        this.acknowledges = acknowledges;
        this.world = world;
        MqttVersion version = receiveMaximum == 0 ? MqttVersion.V3_1_1 : MqttVersion.V5;
        socket = node.connect(this);
        codec = new ClientCodec(version, world.clock());
        ConnectProperties properties =
                receiveMaximum == 0
                        ? ConnectProperties.DEFAULT
                        : new ConnectProperties(
                                clean ? 0 : 3_600,
                                receiveMaximum,
                                1 << 24,
                                0,
                                false,
                                true,
                                null,
                                null,
                                UserProperties.NONE,
                                true);
        send(new Connect(version, id, clean, keepAlive, will, null, null, properties));
        world.pass(100);
    }

    ScriptedDevice subscribe() {
        return subscribe("t");
    }

    ScriptedDevice subscribe(String filter) {
        send(Subscribe.of(1, filter, SubscriptionOptions.of(QoS.EXACTLY_ONCE)));
        world.pass(100);
        return this;
    }

    void publish(QoS qos, int bytes, int count) {
        for (int i = 0; i < count; i++) {
            publish("t", qos, false, bytes, i);
        }
    }

    void publish(String topic, QoS qos, boolean retain, int bytes, int number) {
        Message message =
                Message.of(Topic.of(topic), ByteBuffer.allocate(bytes).putInt(number).array());
        send(new Publish(message, qos, retain, false, qos.acknowledged() ? number + 1 : 0));
    }

    void acknowledgeAll() {
        acknowledgements.forEach(this::send);
        acknowledgements.clear();
    }

    void send(Packet packet) {
        socket.send(codec.encode(packet));
    }

    void assertReceived(int count) {
        assertTrue(socket.isOpenAtServer(), "disconnected");
        assertEquals(count, numbers.size());
        assertEquals(IntStream.range(0, count).boxed().toList(), numbers);
    }

    @Override
    public void received(byte[] bytes) {
        codec.decode(bytes, this::handle);
    }

    private void handle(Packet packet) {
        switch (packet) {
            case Publish publish -> {
                byte[] payload = publish.message().payload();
                payloads.add(payload);
                numbers.add(payload.length == 0 ? EMPTY : ByteBuffer.wrap(payload).getInt());
                if (publish.qos() == QoS.EXACTLY_ONCE) {
                    unreleased.put(publish.packetId(), numbers.getLast());
                } else {
                    released.add(numbers.getLast());
                }
                if (publish.qos().acknowledged()) {
                    acknowledgements.add(
                            publish.qos() == QoS.AT_LEAST_ONCE
                                    ? new Puback(publish.packetId())
                                    : new Pubrec(publish.packetId()));
                } else {
                    atQos0.add(numbers.getLast());
                }
                if (acknowledges) {
                    acknowledgeAll();
                }
            }
            case Puback puback when !puback.reason().isError() ->
                    acknowledged.add(puback.packetId() - 1);
            case Pubrec pubrec when !pubrec.reason().isError() ->
                    send(new Pubrel(pubrec.packetId()));
            case Pubrel pubrel -> {
                if (unreleased.containsKey(pubrel.packetId())) {
                    released.add(unreleased.remove(pubrel.packetId()));
                }
                send(new Pubcomp(pubrel.packetId()));
            }
            case Connack connack -> connected = !connack.reason().isError();
            case Pingresp _ -> pings++;
            case Unsuback _ -> unsubscribed = true;
            default -> {}
        }
    }

    @Override
    public void closed() {}
}
