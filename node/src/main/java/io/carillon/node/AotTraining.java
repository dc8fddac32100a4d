package io.carillon.node;

import io.carillon.config.ConfigException;
import io.carillon.config.ConfigReader;
import io.carillon.config.node.LogConfig;
import io.carillon.logging.Logging;
import io.carillon.mqtt.packet.Disconnect;
import io.carillon.mqtt.packet.Message;
import io.carillon.mqtt.packet.MqttVersion;
import io.carillon.mqtt.packet.Packet;
import io.carillon.mqtt.packet.Puback;
import io.carillon.mqtt.packet.Publish;
import io.carillon.mqtt.packet.QoS;
import io.carillon.mqtt.packet.ReasonCode;
import io.carillon.mqtt.packet.Topic;
import io.carillon.net.client.BlockingClient;
import io.carillon.node.deployment.StartException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * The run that {@code bin/carillon --make-aot} lets Java learn from: a node in an empty folder on
 * free ports of this host serves a client and a few requests, and ends. Java keeps the classes it
 * loaded in a file, with which later starts take about half as long. Told {@code cluster}, it
 * learns from a cluster of two: what that needs would only weigh on a node on its own.
 */
final class AotTraining {
    private static final int MESSAGES = 200;
    private static final int SERVING_SECONDS_MAX = 60;

    private AotTraining() {}

    private static final List<String> ALONE = List.of();
    private static final List<String> CLUSTER = List.of("cluster");

    /** Takes no argument, or {@code cluster}. */
    public static void main(String[] arguments)
            throws IOException, ConfigException, StartException {
        List<String> kind = List.of(arguments);
        if (!kind.equals(ALONE) && !kind.equals(CLUSTER)) {
            System.err.println("carillon: --make-aot takes no argument, or cluster");
            System.exit(1);
        }
        try (Logging _ =
                Logging.start(new LogConfig(LogConfig.Format.TEXT, LogConfig.Level.ERROR))) {
            if (kind.equals(CLUSTER)) {
                trainInCluster();
            } else {
                trainAlone();
            }
        }
    }

    static void trainAlone() throws IOException, ConfigException, StartException {
        train(List.of(List.of()));
    }

    /** Two nodes, in this one process: they have to talk to each other. */
    private static void trainInCluster() throws IOException, ConfigException, StartException {
        List<Integer> ports = List.of(freePort(), freePort());
        String seeds = "127.0.0.1:" + ports.get(0) + ",127.0.0.1:" + ports.get(1);
        List<List<String>> nodes = new ArrayList<>();
        for (int port : ports) {
            nodes.add(
                    List.of(
                            "node.name=aot-" + port,
                            "cluster.enabled=true",
                            "cluster.size=2",
                            "cluster.replicas=2",
                            "cluster.seeds=" + seeds,
                            // A busy machine may make it doubt its majority; the client stays.
                            "cluster.minorityGrace=1m",
                            "cluster.bind=127.0.0.1:" + port,
                            "cluster.peerBind=127.0.0.1:0"));
        }
        train(nodes);
    }

    /**
     * @param nodes the settings of each, beside those that all have
     */
    private static void train(List<List<String>> nodes)
            throws IOException, ConfigException, StartException {
        Path data = Files.createTempDirectory("carillon-aot");
        List<Broker> brokers = new ArrayList<>();
        try {
            for (List<String> settings : nodes) {
                brokers.add(start(data.resolve("node-" + brokers.size()), settings));
            }
            for (Broker broker : brokers) {
                broker.serving().orTimeout(SERVING_SECONDS_MAX, TimeUnit.SECONDS).join();
            }
            int clients = 0;
            for (Broker broker : brokers) {
                publish(broker.address("tcp"), "aot-" + clients++);
                request(broker.address("websocket"), "/mqtt");
                request(broker.httpAddress().orElseThrow(), "/metrics");
            }
        } finally {
            brokers.forEach(Broker::close);
            delete(data);
        }
    }

    private static Broker start(Path data, List<String> settings)
            throws IOException, ConfigException, StartException {
        List<String> all = new ArrayList<>(settings);
        all.add("node.dataDir=" + data);
        all.add("listeners.tcp.bind=127.0.0.1:0");
        all.add("listeners.websocket.bind=127.0.0.1:0");
        all.add("http.bind=127.0.0.1:0");
        all.add("admin.bind=127.0.0.1:0");
        return Broker.start(new ConfigReader(Map.of(), "aot").read(Optional.empty(), all));
    }

    /** A durable client subscribes and publishes to itself. */
    private static void publish(InetSocketAddress address, String clientId) throws IOException {
        try (BlockingClient client = new BlockingClient(address, MqttVersion.V3_1_1)) {
            client.connect(clientId);
            client.subscribe("a/#", QoS.AT_LEAST_ONCE);
            Message message = Message.of(Topic.of("a/b"), new byte[2]);
            for (int i = 0; i < MESSAGES; i++) {
                client.send(new Publish(message, QoS.AT_LEAST_ONCE, false, false, 1));
                while (client.expect(Packet.class) instanceof Publish delivery) {
                    client.send(new Puback(delivery.packetId()));
                }
            }
            client.send(new Disconnect(ReasonCode.SUCCESS, null));
        }
    }

    private static void request(InetSocketAddress address, String path) throws IOException {
        try (Socket client = new Socket(address.getAddress(), address.getPort())) {
            String request = "GET " + path + " HTTP/1.1\r\nHost: x\r\nConnection: close\r\n\r\n";
            client.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
            client.getInputStream().readAllBytes();
        }
    }

    /** Members of a cluster have to know their ports before they meet. */
    private static int freePort() throws IOException {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        }
    }

    private static void delete(Path folder) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            files.sorted(Comparator.reverseOrder()).forEach(AotTraining::deleteOne);
        }
    }

    private static void deleteOne(Path file) {
        try {
            Files.delete(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
