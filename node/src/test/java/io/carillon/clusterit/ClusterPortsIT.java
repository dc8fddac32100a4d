package io.carillon.clusterit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.carillon.e2e.client.ClientOptions;
import io.carillon.e2e.client.Message;
import io.carillon.e2e.client.TestClient;
import io.carillon.recovery.Traffic;
import io.carillon.testing.BrokerProcess;
import io.carillon.testing.WithOwnNodes;
import io.carillon.testing.cluster.Cluster;
import io.carillon.testing.cluster.ClusterNode;
import io.carillon.testing.cluster.Host;
import io.carillon.testing.cluster.Loopback;
import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.X509Bundle;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

/** TLS and Hazelcast splits under load, with a proxy in front of both ports of each node. */
@WithOwnNodes
@ResourceLock(WithOwnNodes.HEAVY)
@Order(WithOwnNodes.HEAVY_ORDER)
@Tag("cluster")
@Tag("soak")
final class ClusterPortsIT {
    private static final int NODES = 3;
    private static final int MESSAGES_PER_SECOND = 50;
    private static final String LINKED = "carillon_cluster_nodes_linked";

    @TempDir Path folder;
    @AutoClose private final NodeClients clients = new NodeClients();
    private final List<CapturingProxy> memberPorts = new ArrayList<>();
    private final List<CapturingProxy> peerPorts = new ArrayList<>();
    private Cluster cluster;
    private Traffic traffic;
    private X509Bundle ca;
    private List<String> tls;

    @BeforeEach
    void prepare() throws Exception {
        List<Host> hosts = new ArrayList<>();
        for (int i = 0; i < NODES; i++) {
            memberPorts.add(new CapturingProxy());
            peerPorts.add(new CapturingProxy());
            hosts.add(new Host(Loopback.host().address(), memberPorts.get(i).address(), List.of()));
        }
        cluster = new Cluster(folder, hosts, List.of());
        ca = authority();
        Files.writeString(folder.resolve("ca.pem"), ca.getCertificatePEM());
        tls = certify("node", ca);
    }

    @AfterEach
    void stop() throws IOException {
        cluster.close();
        for (int i = 0; i < NODES; i++) {
            memberPorts.get(i).close();
            peerPorts.get(i).close();
        }
    }

    /** The second round also changes the Hazelcast version, which saves three restarts. */
    @Test
    void rollingRestartsEnableTlsAndChangeTheHazelcastVersion() throws Throwable {
        underLoad(
                List.of(),
                () -> {
                    exchange("readable");
                    cluster.node(0)
                            .await(
                                    "Hazelcast carried the filter",
                                    () -> carried(memberPorts, "readable/filter"));
                    assertTrue(
                            carried(peerPorts, "readable/filter")
                                    && carried(peerPorts, "readable-client"));
                    List<String> optional = new ArrayList<>(tls);
                    optional.add("cluster.tls.allowPlaintext=true");
                    double loaded = 0;
                    for (int i = 0; i < NODES; i++) {
                        restart(i, optional);
                        loaded += cluster.node(i).metric("carillon_routes_loaded_total");
                    }
                    assertTrue(loaded > 0, "joining nodes load routes from Hazelcast");
                    Path next = withNextHazelcast();
                    for (int i = 0; i < NODES; i++) {
                        cluster.node(i).exchangeProgram(next);
                        restart(i, tls);
                        awaitLinked(cluster.node(i), NODES - 1 - i);
                        exchange("confidential-" + i);
                    }
                    assertUntrustedNodeStaysOut(next);
                    assertFalse(
                            carried(memberPorts, "confidential")
                                    || carried(peerPorts, "confidential"));
                });
    }

    @Test
    @Tag("soak")
    void theClusterServesWhileHazelcastsPortIsBlocked() throws Throwable {
        underLoad(
                tls,
                () -> {
                    TestClient connected = clients.connect(cluster.node(0));
                    connected.subscribe("split/filter", 1);
                    memberPorts.forEach(port -> port.block(true));
                    cluster.nodes()
                            .forEach(node -> node.awaitOutput("are in another Hazelcast cluster"));
                    assertEquals(exchange("split"), connected.receive());
                    cluster.node(2).kill();
                    traffic.awaitAcknowledgements(MESSAGES_PER_SECOND);
                    cluster.start();
                    exchange("restarted");
                    memberPorts.forEach(port -> port.block(false));
                    cluster.nodes().forEach(node -> awaitLinked(node, 0));
                    exchange("merged");
                });
    }

    @Test
    @Tag("soak")
    void rotatingTheCaDisconnectsNoClient() throws Throwable {
        X509Bundle next = authority();
        Files.writeString(
                folder.resolve("ca.pem"), ca.getCertificatePEM() + next.getCertificatePEM());
        underLoad(
                tls,
                () -> {
                    TestClient connected = clients.connect(cluster.node(0));
                    connected.subscribe("rotated/filter", 1);
                    certify("node", next);
                    traffic.awaitAcknowledgements(8 * MESSAGES_PER_SECOND);
                    Files.writeString(folder.resolve("ca.pem"), next.getCertificatePEM());
                    cluster.node(0)
                            .await(
                                    "connections were closed",
                                    () ->
                                            cluster.outputs()
                                                    .contains("closing the membership connection"));
                    traffic.awaitAcknowledgements(8 * MESSAGES_PER_SECOND);
                    assertEquals(exchange("rotated"), connected.receive());
                });
    }

    private void underLoad(List<String> settings, Executable scenario) throws Throwable {
        for (int i = 0; i < NODES; i++) {
            configure(i, settings);
        }
        try {
            cluster.start();
            traffic = new Traffic(new LivingNodes(cluster.nodes()), MESSAGES_PER_SECOND);
            traffic.begin();
            scenario.execute();
            traffic.end();
            traffic.check();
        } finally {
            System.out.println(cluster.outputs());
        }
    }

    private void assertUntrustedNodeStaysOut(Path program) throws Exception {
        try (ClusterNode stranger =
                cluster.stranger(
                        "stranger", Loopback.host(), 9, certify("stranger", authority()))) {
            stranger.exchangeProgram(program);
            stranger.launch();
            for (ClusterNode node : cluster.nodes()) {
                node.awaitOutput("TLS failure with node stranger");
                assertEquals(NODES, node.metric("carillon_cluster_nodes_expected"));
                assertFalse(node.output().contains("node stranger ("), node::output);
            }
            stranger.awaitUnready();
        }
    }

    /** One session moves over all nodes, so its ID crosses a link wherever its shard is led. */
    private Message exchange(String name) {
        cluster.awaitReady();
        Message message = Message.of(name + "/filter", "payload", 1);
        for (ClusterNode node : cluster.nodes()) {
            TestClient subscriber =
                    clients.connect(node, ClientOptions.durableSession(name + "-client"));
            subscriber.subscribe(name + "/filter", 1);
            TestClient publisher = clients.connect(cluster.others(node).getFirst());
            publisher.publish(message);
            assertEquals(message, subscriber.receive());
            publisher.disconnect();
            subscriber.disconnect();
        }
        return message;
    }

    private void restart(int number, List<String> settings) throws Exception {
        cluster.node(number).terminate();
        configure(number, settings);
        cluster.start();
        traffic.awaitAcknowledgements(MESSAGES_PER_SECOND);
    }

    private void configure(int number, List<String> settings) {
        List<String> all = new ArrayList<>(settings);
        all.add("cluster.bind=" + memberPorts.get(number).target());
        all.add("cluster.publicAddress=" + memberPorts.get(number).address());
        all.add("cluster.peerBind=" + peerPorts.get(number).target());
        all.add("cluster.peerPublicAddress=" + peerPorts.get(number).address());
        cluster.node(number).configure(all);
    }

    /** A launcher whose Hazelcast reports the next minor version. */
    private Path withNextHazelcast() throws IOException {
        Path program =
                Files.writeString(
                        folder.resolve("carillon"),
"""
#!/bin/sh
export CARILLON_JAVA_OPTS="$CARILLON_JAVA_OPTS -Dhazelcast.internal.override.version=5.8.0"
exec '%s' "$@"
"""
                                .formatted(BrokerProcess.LAUNCHER.toAbsolutePath()));
        assertTrue(program.toFile().setExecutable(true));
        return program;
    }

    private List<String> certify(String name, X509Bundle issuer) throws Exception {
        X509Bundle own =
                new CertificateBuilder().ecp256().subject("CN=" + name).buildIssuedBy(issuer);
        return List.of(
                "cluster.tls.certificate="
                        + Files.writeString(folder.resolve(name + ".pem"), own.getCertificatePEM()),
                "cluster.tls.privateKey="
                        + Files.writeString(folder.resolve(name + ".key"), own.getPrivateKeyPEM()),
                "cluster.tls.authority=" + folder.resolve("ca.pem"));
    }

    private static X509Bundle authority() throws Exception {
        return new CertificateBuilder()
                .ecp256()
                .subject("CN=nodes")
                .setIsCertificateAuthority(true)
                .buildSelfSigned();
    }

    private static void awaitLinked(ClusterNode node, int count) {
        node.await(
                count + " nodes were in another Hazelcast cluster",
                () -> node.metric(LINKED) == count);
    }

    private static boolean carried(List<CapturingProxy> ports, String text) {
        return ports.stream().anyMatch(port -> port.hasSeen(text));
    }
}
