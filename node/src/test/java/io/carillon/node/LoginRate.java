package io.carillon.node;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.carillon.auth.password.PasswordFile;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Measures how many clients log in a second, each as a user of its own: {@code users FILE COUNT}
 * makes the file of the broker, {@code PORT COUNT} logs all of them in and off, three times. The
 * first time each password is hashed, then it is remembered.
 */
final class LoginRate {
    private static final int AT_ONCE = 16;
    private static final int ROUNDS = 3;

    private LoginRate() {}

    public static void main(String[] arguments) throws Exception {
        int count = Integer.parseInt(arguments[arguments.length - 1]);
        if (arguments[0].equals("users")) {
            StringBuilder file = new StringBuilder();
            for (int i = 0; i < count; i++) {
                String password = "password-" + i;
                String hash = PasswordFile.hash(password.getBytes(UTF_8), false).getFirst();
                file.append("user-").append(i).append(':').append(hash).append('\n');
            }
            Files.writeString(Path.of(arguments[1]), file);
            return;
        }
        for (int round = 0; round < ROUNDS; round++) {
            long begin = System.nanoTime();
            int accepted = logAllIn(Integer.parseInt(arguments[0]), count);
            double seconds = (System.nanoTime() - begin) / 1e9;
            System.out.printf(
                    "%d of %d in %.2f s: %.0f/s%n", accepted, count, seconds, accepted / seconds);
        }
    }

    private static int logAllIn(int port, int count) {
        AtomicInteger accepted = new AtomicInteger();
        AtomicInteger next = new AtomicInteger();
        try (ExecutorService clients = Executors.newFixedThreadPool(AT_ONCE)) {
            for (int thread = 0; thread < AT_ONCE; thread++) {
                clients.submit(
                        () -> {
                            for (int i = next.getAndIncrement();
                                    i < count;
                                    i = next.getAndIncrement()) {
                                accepted.addAndGet(logIn(port, i) ? 1 : 0);
                            }
                            return null;
                        });
            }
        }
        return accepted.get();
    }

    private static boolean logIn(int port, int user) throws IOException {
        try (Socket socket = new Socket("127.0.0.1", port)) {
            ByteArrayOutputStream body = new ByteArrayOutputStream();
            DataOutputStream out = new DataOutputStream(body);
            out.writeUTF("MQTT");
            out.write(new byte[] {4, (byte) 0xC2, 0, 60});
            out.writeUTF("client-" + user);
            out.writeUTF("user-" + user);
            out.writeUTF("password-" + user);
            byte[] packet = new byte[body.size() + 2];
            packet[0] = 0x10;
            packet[1] = (byte) body.size();
            System.arraycopy(body.toByteArray(), 0, packet, 2, body.size());
            socket.getOutputStream().write(packet);
            byte[] connack = socket.getInputStream().readNBytes(4);
            return connack.length == 4 && connack[3] == 0;
        }
    }
}
