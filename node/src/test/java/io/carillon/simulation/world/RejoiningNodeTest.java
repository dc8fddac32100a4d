package io.carillon.simulation.world;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.carillon.mqtt.packet.Connack;
import io.carillon.mqtt.packet.Connect;
import io.carillon.mqtt.packet.ConnectProperties;
import io.carillon.mqtt.packet.Message;
import io.carillon.mqtt.packet.MqttVersion;
import io.carillon.mqtt.packet.Packet;
import io.carillon.mqtt.packet.Puback;
import io.carillon.mqtt.packet.Publish;
import io.carillon.mqtt.packet.QoS;
import io.carillon.mqtt.packet.ReasonCode;
import io.carillon.mqtt.packet.Subscribe;
import io.carillon.mqtt.packet.SubscriptionOptions;
import io.carillon.mqtt.packet.Topic;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What clients see when a node rejoins after a pause or partition. */
@Tag("slow")
class RejoiningNodeTest {
    private final World world = new World(1);
    private final SimCluster cluster = new SimCluster(world);
    private final List<SimNode> nodes = cluster.nodes();

    @BeforeEach
    void start() {
        for (int i = 0; i < 3; i++) {
            cluster.add(Map.of("cluster.enabled", "true", "cluster.shards", "2")).start();
        }
        await(() -> nodes.stream().allMatch(SimNode::isReady));
        world.pass(5_000);
    }

    @Test
    void aReplacedConnectionIsClosedAlthoughItsSuccessorHasEnded() {
        CleanClient former = new CleanClient(0, "c");
        former.request(Subscribe.of(1, "t", SubscriptionOptions.of(QoS.AT_MOST_ONCE)));
        CleanClient bystander = new CleanClient(1, "bystander");
        nodes.getFirst().pause(7_000);
        world.pass(5_000);
        new CleanClient(1, "c").socket.close();
        former.send(publish(QoS.AT_LEAST_ONCE, 2));
        for (int i = 0; i < 100; i++) {
            bystander.send(publish(QoS.AT_MOST_ONCE, 0));
            world.pass(50);
        }

        assertTrue(former.closed);
        // Not even a DISCONNECT, after which it might not retransmit its message.
        assertEquals(List.of(), former.packets);
        assertFalse(bystander.closed);
    }

    @Test
    void aSubscriberThatMissedAMessageIsDisconnectedAlthoughTheOtherNodesRestarted() {
        CleanClient subscriber = new CleanClient(0, "c");
        subscriber.request(Subscribe.of(1, "t", SubscriptionOptions.of(QoS.AT_LEAST_ONCE)));
        nodes.getFirst().pause(9_000);
        world.pass(6_000);
        Puback ack =
                (Puback) new CleanClient(1, "publisher").request(publish(QoS.AT_LEAST_ONCE, 1));
        assertFalse(ack.reason().isError());
        nodes.subList(1, 3).forEach(SimNode::crash);
        nodes.subList(1, 3).forEach(SimNode::start);
        await(() -> subscriber.closed);
    }

    @Test
    void aShortPauseClosesNoConnection() {
        CleanClient client = new CleanClient(0, "c");
        nodes.getFirst().pause(3_000);
        world.pass(8_000);
        assertFalse(client.closed);
    }

    @Test
    void aDiskThatWasFreedDuringAPartitionNoLongerCountsAsFull() {
        SimDisk disk = nodes.getFirst().disk();
        List<Integer> others = List.of(1, 2);
        others.forEach(other -> cluster.network().cut(0, other));
        disk.foreignBytes(disk.freeBytes() - (24 << 20));
        world.pass(1_900);
        others.forEach(other -> cluster.network().cut(other, 0));
        world.pass(5_000);
        disk.foreignBytes(0);
        world.pass(2_000);
        // The report of the full disk arrives after the other nodes have declared its node down.
        others.forEach(other -> cluster.network().heal(0, other));
        world.pass(8_000);
        others.forEach(other -> cluster.network().heal(other, 0));
        await(() -> nodes.stream().allMatch(SimNode::isReady));
        world.pass(2_500);

        CleanClient client = new CleanClient(1, "c");
        for (int i = 1; i <= 8; i++) {
            Publish retained =
                    new Publish(
                            Message.of(Topic.of("t" + i), new byte[1]),
                            QoS.AT_LEAST_ONCE,
                            true,
                            false,
                            i);
            Puback ack = (Puback) client.request(retained);
            assertFalse(ack.reason().isError(), ack.reasonString());
        }
    }

    private static Publish publish(QoS qos, int packetId) {
        return new Publish(Message.of(Topic.of("t"), new byte[1]), qos, false, false, packetId);
    }

    private void await(BooleanSupplier condition) {
        assertTrue(world.passUntil(30_000, condition));
    }

    private final class CleanClient implements SimSocket.Listener {
        final SimSocket socket;
        final List<Packet> packets = new ArrayList<>();
        boolean closed;
        private final ClientCodec codec = new ClientCodec(MqttVersion.V5, world.clock());

        CleanClient(int node, String id) {
            socket = nodes.get(node).connect(this);
            Connect connect =
                    new Connect(
                            MqttVersion.V5,
                            id,
                            true,
                            0,
                            null,
                            null,
                            null,
                            ConnectProperties.DEFAULT);
            assertEquals(ReasonCode.SUCCESS, ((Connack) request(connect)).reason());
        }

        void send(Packet packet) {
            socket.send(codec.encode(packet));
        }

        Packet request(Packet packet) {
            send(packet);
            await(() -> !packets.isEmpty());
            return packets.removeFirst();
        }

        @Override
        public void received(byte[] bytes) {
            codec.decode(bytes, packets::add);
        }

        @Override
        public void closed() {
            closed = true;
        }
    }
}
