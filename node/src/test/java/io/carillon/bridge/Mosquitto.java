package io.carillon.bridge;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.carillon.e2e.client.Endpoint;
import io.carillon.e2e.client.Transport;
import io.carillon.testing.Commands;
import io.carillon.testing.FreePorts;
import io.carillon.testing.InstalledProgram;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.awaitility.Awaitility;

/** A Mosquitto of Debian on a port of loopback that stays the same when it is started again. */
public final class Mosquitto implements AutoCloseable {
    private static final Duration PATIENCE = Duration.ofSeconds(20);

    private final Path folder;
    private final int port;
    private Optional<Process> process = Optional.empty();

    private Mosquitto(Path folder, int port) {
        this.folder = folder;
        this.port = port;
    }

    /** Starts one that lets everybody in, or does what these lines of its configuration say. */
    public static Mosquitto start(Path folder, String... settings) throws IOException {
        return start(folder, FreePorts.next(), settings);
    }

    /** The same at a port that is known before. */
    public static Mosquitto start(Path folder, int port, String... settings) throws IOException {
        Mosquitto broker = new Mosquitto(folder, port);
        List<String> lines = new ArrayList<>(List.of(settings));
        lines.addFirst("listener " + broker.port + " 127.0.0.1");
        if (lines.stream().noneMatch(line -> line.startsWith("allow_anonymous"))) {
            lines.add("allow_anonymous true");
        }
        lines.add("persistence true");
        lines.add("persistence_location " + folder + "/");
        lines.addFirst("max_queued_messages 0");
        lines.add("log_type all");
        // As root it would become another user, who can't write here.
        lines.add("user " + System.getProperty("user.name"));
        Files.write(broker.configuration(), lines);
        broker.start();
        return broker;
    }

    private Path configuration() {
        return folder.resolve("mosquitto.conf");
    }

    /** Starts it, again perhaps, on what it has saved. */
    void start() throws IOException {
        Path program = Path.of("/usr/sbin/mosquitto");
        if (!Files.isExecutable(program)) {
            program = InstalledProgram.find("mosquitto", "mosquitto");
        }
        Process started =
                new ProcessBuilder(program.toString(), "-c", configuration().toString())
                        .redirectErrorStream(true)
                        .redirectOutput(ProcessBuilder.Redirect.appendTo(log().toFile()))
                        .start();
        process = Optional.of(started);
        Awaitility.await("Mosquitto accepts")
                .atMost(PATIENCE)
                .pollInterval(Duration.ofMillis(20))
                .ignoreExceptions()
                .until(
                        () -> {
                            try (Socket socket = new Socket()) {
                                socket.connect(address());
                                return started.isAlive();
                            }
                        });
    }

    private Path log() {
        return folder.resolve("mosquitto.log");
    }

    /** All that it has logged. */
    String output() throws IOException {
        return Files.readString(log(), UTF_8);
    }

    /** Has it save its sessions, which it does every half an hour else. */
    public void save() throws IOException {
        Path saved = folder.resolve("mosquitto.db");
        Files.deleteIfExists(saved);
        Commands.run("kill", "-USR1", Long.toString(process.orElseThrow().pid()));
        Awaitility.await("Mosquitto saves")
                .atMost(PATIENCE)
                .pollInterval(Duration.ofMillis(20))
                .until(() -> Files.exists(saved));
    }

    void kill9() {
        process.orElseThrow().destroyForcibly().onExit().join();
    }

    public InetSocketAddress address() {
        return new InetSocketAddress("127.0.0.1", port);
    }

    /** HOST:PORT. */
    String hostAndPort() {
        return "127.0.0.1:" + port;
    }

    public Endpoint endpoint() {
        return new Endpoint(Transport.TCP, "127.0.0.1", port, Optional.empty());
    }

    @Override
    public void close() {
        kill9();
    }
}
