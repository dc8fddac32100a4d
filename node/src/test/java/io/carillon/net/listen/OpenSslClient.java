package io.carillon.net.listen;

import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.SocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Assertions;

/** OpenSSL's DTLS client, behind a relay that injects faults. */
final class OpenSslClient implements AutoCloseable {
    /** Decides what is forwarded in place of a datagram. Called by one thread. */
    interface Link {
        List<byte[]> forward(boolean toServer, byte[] datagram);
    }

    private final DatagramSocket relay = new DatagramSocket(0, InetAddress.getByName("127.0.0.1"));
    private final Process process;

    OpenSslClient(SocketAddress server, Link link, String... options) throws IOException {
        List<String> command =
                new ArrayList<>(
                        List.of(
                                "openssl",
                                "s_client",
                                "-quiet",
                                "-verify_quiet",
                                "-dtls1_2",
                                "-servername",
                                "localhost",
                                "-connect",
                                "127.0.0.1:" + relay.getLocalPort()));
        // A blocking s_client stops reading its input after a stale record.
        command.addAll(List.of("-nbio", "-timeout"));
        command.addAll(List.of(options));
        process = new ProcessBuilder(command).start();
        Thread.ofPlatform().daemon().start(() -> relay(server, link));
    }

    private void relay(SocketAddress server, Link link) {
        SocketAddress client = null;
        byte[] buffer = new byte[1 << 16];
        try {
            while (true) {
                DatagramPacket packet = new DatagramPacket(buffer, buffer.length);
                relay.receive(packet);
                boolean toServer = !packet.getSocketAddress().equals(server);
                if (toServer) {
                    client = packet.getSocketAddress();
                }
                for (byte[] each :
                        link.forward(toServer, Arrays.copyOf(buffer, packet.getLength()))) {
                    relay.send(new DatagramPacket(each, each.length, toServer ? server : client));
                }
            }
        } catch (IOException _) {
            // Closed.
        }
    }

    void send(byte[] packet) throws IOException {
        process.getOutputStream().write(packet);
        process.getOutputStream().flush();
    }

    byte[] receive(int bytes) throws IOException {
        byte[] received =
                Assertions.assertTimeoutPreemptively(
                        Duration.ofSeconds(60), () -> process.getInputStream().readNBytes(bytes));
        if (received.length < bytes) {
            throw new IOException("openssl exited: " + process.errorReader().readAllAsString());
        }
        return received;
    }

    @Override
    public void close() {
        process.destroyForcibly();
        relay.close();
    }
}
