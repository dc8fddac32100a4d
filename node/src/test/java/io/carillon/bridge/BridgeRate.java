package io.carillon.bridge;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.util.concurrent.Semaphore;

/**
 * Measures how many messages a second pass a bridge: {@code PORT REMOTE-PORT COUNT} publishes so
 * many at QoS 1 to {@code rate/x} at one broker and counts them at the other, three times. A bridge
 * with the topics {@code rate/# out 1} has to be connected.
 */
final class BridgeRate {
    private static final int ROUNDS = 3;
    private static final int WINDOW = 1_000;
    private static final int PAYLOAD_BYTES = 100;
    private static final String TOPIC = "rate/x";

    private BridgeRate() {}

    public static void main(String[] arguments) throws Exception {
        int count = Integer.parseInt(arguments[2]);
        try (Socket subscriber = connect(Integer.parseInt(arguments[1]), "rate-subscriber");
                Socket publisher = connect(Integer.parseInt(arguments[0]), "rate-publisher")) {
            DataInputStream in =
                    new DataInputStream(new BufferedInputStream(subscriber.getInputStream()));
            byte[] topic = TOPIC.getBytes(UTF_8);
            ByteArrayOutputStream subscribe = new ByteArrayOutputStream();
            subscribe.write(new byte[] {(byte) 0x82, (byte) (topic.length + 5), 0, 1, 0});
            subscribe.write(topic.length);
            subscribe.write(topic);
            subscribe.write(0);
            subscriber.getOutputStream().write(subscribe.toByteArray());
            in.skipNBytes(5);
            for (int round = 0; round < ROUNDS; round++) {
                long begin = System.nanoTime();
                Thread publishing = Thread.ofPlatform().start(() -> publish(publisher, count));
                for (int i = 0; i < count; i++) {
                    in.readByte();
                    in.skipNBytes(in.readUnsignedByte());
                }
                double seconds = (System.nanoTime() - begin) / 1e9;
                publishing.join();
                System.out.printf("%d in %.2f s: %.0f/s%n", count, seconds, count / seconds);
            }
        }
    }

    private static Socket connect(int port, String clientId) throws IOException {
        Socket socket = new Socket("127.0.0.1", port);
        socket.setTcpNoDelay(true);
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        DataOutputStream out = new DataOutputStream(body);
        out.writeUTF("MQTT");
        out.write(new byte[] {4, 2, 0, 0});
        out.writeUTF(clientId);
        socket.getOutputStream().write(new byte[] {0x10, (byte) body.size()});
        socket.getOutputStream().write(body.toByteArray());
        if (socket.getInputStream().readNBytes(4)[3] != 0) {
            throw new IOException("the broker at port " + port + " refuses");
        }
        return socket;
    }

    private static void publish(Socket socket, int count) {
        try {
            Semaphore window = new Semaphore(WINDOW);
            DataInputStream in =
                    new DataInputStream(new BufferedInputStream(socket.getInputStream()));
            Thread acknowledgements =
                    Thread.ofPlatform()
                            .start(
                                    () -> {
                                        try {
                                            for (int i = 0; i < count; i++) {
                                                in.skipNBytes(4);
                                                window.release();
                                            }
                                        } catch (IOException e) {
                                            throw new UncheckedIOException(e);
                                        }
                                    });
            DataOutputStream out =
                    new DataOutputStream(new BufferedOutputStream(socket.getOutputStream()));
            byte[] payload = new byte[PAYLOAD_BYTES];
            for (int i = 0; i < count; i++) {
                if (!window.tryAcquire()) {
                    out.flush();
                    window.acquire();
                }
                out.writeByte(0x32);
                out.writeByte(2 + TOPIC.length() + 2 + PAYLOAD_BYTES);
                out.writeUTF(TOPIC);
                out.writeShort(1 + i % 65_535);
                out.write(payload);
            }
            out.flush();
            acknowledgements.join();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
