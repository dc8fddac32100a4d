package io.carillon.node;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * Measures what clients of MQTT-SN cost a running broker. {@code PORT idle COUNT} connects so many,
 * all by one forwarder, subscribes each to a topic of its own and stays until it is ended. {@code
 * PORT publish COUNT} has 16 clients publish so many messages, at QoS 1 with one under way each,
 * and then at QoS 0, three times.
 */
final class SensorRate {
    private static final int CLIENTS = 16;
    private static final int ROUNDS = 3;
    private static final int TIMEOUT_MILLIS = 2_000;

    private final DatagramSocket socket;
    private final DatagramPacket answer = new DatagramPacket(new byte[2_048], 2_048);
    private final InetSocketAddress gateway;

    private SensorRate(int port) throws IOException {
        gateway = new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
        socket = new DatagramSocket(0, InetAddress.getLoopbackAddress());
        socket.setSoTimeout(TIMEOUT_MILLIS);
    }

    public static void main(String[] arguments) throws Exception {
        int port = Integer.parseInt(arguments[0]);
        int count = Integer.parseInt(arguments[2]);
        if (arguments[1].equals("idle")) {
            new SensorRate(port).connectAll(count);
            System.out.println(count + " clients are connected; end this to let them go");
            Thread.currentThread().join();
        }
        for (int round = 0; round < ROUNDS; round++) {
            publish(port, count / CLIENTS, 1);
            publish(port, count / CLIENTS, 0);
        }
    }

    private void connectAll(int count) throws IOException {
        for (int i = 0; i < count; i++) {
            byte[] header =
                    ByteBuffer.allocate(7).put(new byte[] {7, (byte) 0xFE, 0}).putInt(i).array();
            ask(join(header, connect("sensor-" + i)));
            byte[] filter = ("sensors/" + i + "/set").getBytes(UTF_8);
            byte[] subscribe = {(byte) (5 + filter.length), 0x12, 0x20, 0, 1};
            ask(join(header, join(subscribe, filter)));
        }
    }

    private static void publish(int port, int each, int qos) throws InterruptedException {
        long begin = System.nanoTime();
        Thread[] clients = new Thread[CLIENTS];
        for (int i = 0; i < CLIENTS; i++) {
            int number = i;
            clients[i] = Thread.ofPlatform().start(() -> publish(port, number, each, qos));
        }
        for (Thread client : clients) {
            client.join();
        }
        double seconds = (System.nanoTime() - begin) / 1e9;
        System.out.printf(
                "QoS %d: %d messages in %.2f s: %.0f/s%n",
                qos, CLIENTS * each, seconds, CLIENTS * each / seconds);
    }

    private static void publish(int port, int client, int count, int qos) {
        try {
            SensorRate sensor = new SensorRate(port);
            sensor.ask(connect("publisher-" + client));
            byte[] packet = new byte[7 + 32];
            packet[0] = (byte) packet.length;
            packet[1] = 0x0C;
            packet[2] = (byte) (qos << 5 | 2);
            packet[3] = 's';
            packet[4] = (byte) ('a' + client);
            for (int i = 0; i < count; i++) {
                if (qos == 1) {
                    packet[5] = (byte) (i >> 8);
                    packet[6] = (byte) (i | 1);
                    sensor.ask(packet);
                } else {
                    sensor.send(packet);
                    if (i % 64 == 63) {
                        sensor.ask(new byte[] {2, 0x16}); // not faster than it is read
                    }
                }
            }
            sensor.ask(new byte[] {2, 0x18});
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }

    private void ask(byte[] packet) throws IOException {
        while (true) {
            send(packet);
            try {
                socket.receive(answer);
                return;
            } catch (SocketTimeoutException _) {
                System.out.println("asked again");
            }
        }
    }

    private void send(byte[] packet) throws IOException {
        socket.send(new DatagramPacket(packet, packet.length, gateway));
    }

    private static byte[] connect(String clientId) {
        byte[] id = clientId.getBytes(UTF_8);
        return join(new byte[] {(byte) (6 + id.length), 4, 4, 1, 0, 0}, id);
    }

    private static byte[] join(byte[] first, byte[] second) {
        byte[] both = Arrays.copyOf(first, first.length + second.length);
        System.arraycopy(second, 0, both, first.length, second.length);
        return both;
    }
}
