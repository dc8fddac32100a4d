package io.carillon.upgrade;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.carillon.api.v1.Client;
import io.carillon.api.v1.GetClientRequest;
import io.carillon.api.v1.ListClientsRequest;
import io.carillon.mqtt.packet.ReasonCode;
import io.carillon.testing.AdminCalls;
import io.carillon.testing.BrokerProcess;
import io.carillon.testing.Carillonctl;
import io.carillon.testing.RawConnection;
import io.carillon.testing.Release;
import io.carillon.testing.cluster.Cluster;
import io.carillon.testing.cluster.ClusterNode;
import io.carillon.testing.cluster.Host;
import io.carillon.testing.cluster.Loopback;
import io.grpc.Status;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * One node or a cluster of three, on data that they or an earlier release have stored. Clients
 * connect to the nodes in turn.
 */
final class Nodes implements AutoCloseable {
    private final Cluster cluster;
    private final SinkEndpoint sinkTarget;
    private final Path folder;
    private final Release release;
    private final Instant storedAt;
    private final List<RawConnection> clients = new ArrayList<>();
    private final Map<ClusterNode, AdminCalls> admins = new HashMap<>();
    private int turn;

    /**
     * Creates nodes without starting them.
     *
     * @param folder contains their data directories, and the files that their configuration names
     * @param storedAt when the data was or is stored
     * @param reachable whether the targets of the bridge and of the sinks accept messages
     */
    Nodes(Path folder, Archive archive, Instant storedAt, boolean reachable) throws IOException {
        this.folder = folder;
        this.release = archive.release();
        this.storedAt = storedAt;
        this.sinkTarget = new SinkEndpoint(reachable);
        List<String> settings = settings(archive.nodes(), reachable);
        if (archive.parts().stream().anyMatch(SinkBacklogs.class::isInstance)) {
            settings.addAll(SinkBacklogs.settings(sinkTarget));
        }
        for (Part part : archive.parts()) {
            settings.addAll(part.settings(folder));
        }
        if (release.compareTo(Release.FIFTH) >= 0) {
            // The archives are older than the default. Earlier releases lack the key.
            settings.add("acl.withholdTimeout=3650d");
        }
        List<Host> hosts = Loopback.hosts(archive.nodes());
        this.cluster = new Cluster(folder, hosts, settings);
    }

    private static List<String> settings(int count, boolean bridged) {
        List<String> settings = new ArrayList<>(BridgeQueue.settings(bridged));
        settings.add(Cluster.DEFAULT_SHARDS);
        // A cold node on busy cores takes seconds to check a password.
        settings.add("mqtt.connectTimeout=25s");
        settings.add("mqtt.sessionExpiryMax=never");
        settings.add("mqtt.queue.qos0WhileOffline=true");
        settings.add(count == 1 ? "cluster.enabled=false" : "cluster.zone=hall");
        return settings;
    }

    /** Starts all nodes without waiting. */
    void launch() {
        cluster.nodes().forEach(ClusterNode::launch);
    }

    /** Waits until all serve clients. */
    void awaitReady() {
        cluster.awaitReady();
    }

    /**
     * Waits until all are ready and the shards are spread over them, so that none changes its
     * leader.
     */
    void awaitCalm() {
        awaitReady();
        if (cluster.nodes().size() > 1) {
            cluster.awaitCalm();
        }
    }

    /** A task that uses the nodes. */
    interface Use {
        void with(Nodes nodes) throws IOException;
    }

    /** Runs the task. If it fails, prints the nodes' output. */
    void use(Use use) throws IOException {
        try {
            use.with(this);
        } catch (Throwable e) {
            System.err.println(cluster.outputs());
            throw e;
        }
    }

    /** Kills all nodes at once, so that none notices another one's failure. */
    void kill() {
        List<BrokerProcess> processes = cluster.nodes().stream().map(ClusterNode::process).toList();
        processes.forEach(BrokerProcess::pause);
        processes.forEach(BrokerProcess::kill9);
        closeClients();
    }

    private void closeClients() {
        clients.forEach(RawConnection::close);
        clients.clear();
        admins.values().forEach(AdminCalls::close);
        admins.clear();
    }

    ClusterNode node(int number) {
        return cluster.node(number);
    }

    /** Restarts one node with another release, as a rolling upgrade does. */
    void restart(int number, Path program) {
        closeClients();
        node(number).terminate();
        node(number).exchangeProgram(program);
        cluster.start();
    }

    SinkEndpoint sinkTarget() {
        return sinkTarget;
    }

    Path folder() {
        return folder;
    }

    List<Path> dataDirs() {
        return cluster.nodes().stream().map(node -> folder.resolve(node.name())).toList();
    }

    /** Whether the data is that of this release or a later one. */
    boolean storedSince(Release first) {
        return release.compareTo(first) >= 0;
    }

    Instant storedAt() {
        return storedAt;
    }

    /** Connects a client to the next node, which must accept it. */
    PacketClient connect(Login login) throws IOException {
        return connect("tcp", login);
    }

    PacketClient connect(String listener, Login login) throws IOException {
        return connect(next().address(listener), login);
    }

    PacketClient connectAt(int node, Login login) throws IOException {
        return connect(node(node).mqtt(), login);
    }

    private PacketClient connect(InetSocketAddress address, Login login) throws IOException {
        PacketClient client = tryToConnect(address, login);
        assertEquals(ReasonCode.SUCCESS, client.answer(), login::toString);
        return client;
    }

    /** Opens a connection for each client, and does not wait for the CONNACKs. */
    List<RawConnection> sendConnects(int node, List<Login> logins) throws IOException {
        List<RawConnection> opened = new ArrayList<>();
        for (Login login : logins) {
            RawConnection connection = new RawConnection(node(node).mqtt(), login.version());
            clients.add(connection);
            opened.add(connection);
            connection.send(login.packet());
        }
        return opened;
    }

    /** Connects a client that may be refused. It retries while a cluster is briefly unavailable. */
    PacketClient tryToConnect(Login login) throws IOException {
        return tryToConnect(mqtt(), login);
    }

    private PacketClient tryToConnect(InetSocketAddress address, Login login) throws IOException {
        PacketClient first = open(address, login);
        if (cluster.size() == 1 || isFinal(first.answer())) {
            return first;
        }
        return await("a final CONNACK for " + login.clientId() + " after " + first.answer())
                .pollInSameThread()
                .until(() -> open(address, login), client -> isFinal(client.answer()));
    }

    private static boolean isFinal(ReasonCode answer) {
        return answer != ReasonCode.SERVER_UNAVAILABLE && answer != ReasonCode.SERVER_BUSY;
    }

    private PacketClient open(InetSocketAddress address, Login login) throws IOException {
        PacketClient client = new PacketClient(address, login);
        clients.add(client);
        return client;
    }

    /** The next node's MQTT address. */
    InetSocketAddress mqtt() {
        return next().mqtt();
    }

    /** Returns the next node's admin API with that token. The caller closes it. */
    AdminCalls admin(String token) {
        return new AdminCalls(next().address("admin"), token);
    }

    private ClusterNode next() {
        return cluster.node(turn++ % cluster.nodes().size());
    }

    /**
     * Calls the next node's admin API. Retries while a shard has no leader, which happens soon
     * after a start, when leaderships are balanced.
     */
    <T> T ask(Function<AdminCalls, T> question) {
        AdminCalls admin = admins.computeIfAbsent(next(), AdminCalls::of);
        return await("an answer, while shards get leaders")
                .pollDelay(Duration.ZERO)
                .atMost(RawConnection.DEADLINE)
                .ignoreExceptionsMatching(
                        e -> Status.fromThrowable(e).getCode() == Status.Code.UNAVAILABLE)
                .until(() -> question.apply(admin), _ -> true);
    }

    /** Publishes texts at QoS 1, on a connection of their own. */
    void publish(String topic, String... payloads) throws IOException {
        PacketClient publisher = connect(Login.ofOneConnection("publisher"));
        publisher.publish(topic, payloads);
        publisher.disconnect();
    }

    /**
     * Runs {@code carillonctl}, which must succeed, and returns its output. Only {@code words} is
     * split at spaces.
     */
    String command(String words, String... arguments) {
        String output =
                new Carillonctl(next().adminAddress(), folder)
                        .run(
                                Stream.concat(Stream.of(words.split(" ")), Stream.of(arguments))
                                        .toArray(String[]::new));
        assertTrue(output.endsWith("exit 0"), () -> words + ": " + output);
        return output;
    }

    /** Applies sections of a manifest, in which HASH stands for {@link Logins#HASH}. */
    void apply(String owner, String sections) throws IOException {
        Path manifest =
                Files.writeString(
                        folder.resolve(owner + ".yaml"),
                        "apiVersion: carillon/v1\n" + sections.replace("HASH", Logins.HASH));
        command("apply --owner " + owner + " -f", manifest.toString());
    }

    /** Repeats a command until its output contains the pattern. */
    void awaitOutput(String pattern, String words) {
        await(words)
                .atMost(RawConnection.DEADLINE)
                .untilAsserted(
                        () ->
                                new Carillonctl(next().adminAddress(), folder)
                                        .expect(pattern, words.split(" ")));
    }

    /** Returns the admin API's description of a client. */
    Client describe(String clientId) {
        GetClientRequest request = GetClientRequest.newBuilder().setClientId(clientId).build();
        return ask(admin -> admin.clients().getClient(request));
    }

    /** Waits until the clients' queues are empty. A * in the ID matches any characters. */
    void awaitEmptyQueues(String clientId) {
        ListClientsRequest request = ListClientsRequest.newBuilder().setClientId(clientId).build();
        await("nothing waits for " + clientId)
                .pollDelay(Duration.ZERO)
                .atMost(RawConnection.DEADLINE)
                .until(
                        () -> ask(admin -> admin.clients().listClients(request)),
                        found ->
                                found.getMissingShardsCount() == 0
                                        && found.getClientsList().stream()
                                                .allMatch(
                                                        each ->
                                                                each.getQueue().getMessages()
                                                                        == 0));
    }

    @Override
    public void close() {
        closeClients();
        cluster.close();
        sinkTarget.close();
    }

    Cluster cluster() {
        return cluster;
    }
}
