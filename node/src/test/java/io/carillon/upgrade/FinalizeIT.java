package io.carillon.upgrade;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.carillon.api.v1.AddBanRequest;
import io.carillon.api.v1.AddUserRequest;
import io.carillon.api.v1.Ban;
import io.carillon.api.v1.FinalizeUpgradeRequest;
import io.carillon.api.v1.LiftBanRequest;
import io.carillon.mqtt.packet.ReasonCode;
import io.carillon.testing.AdminCalls;
import io.carillon.testing.BrokerProcess;
import io.carillon.testing.Release;
import io.carillon.testing.WithOwnNodes;
import io.carillon.testing.cluster.ClusterNode;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

/** Upgrades the data of the last release without feature levels, rolls back, and finalizes. */
@WithOwnNodes
@ResourceLock(WithOwnNodes.HEAVY)
@Tag("programs")
final class FinalizeIT {
    private static final String ADDED = "added-while-mixed";

    private final Path older = Release.SECOND.distribution().resolve("bin/carillon");
    private final Archive standalone = new Archive(Release.SECOND, 1);

    @TempDir Path folder;

    @Test
    void aStandaloneNodeKeepsAllItsData() throws IOException {
        try (Nodes nodes = standalone.unpack(folder)) {
            nodes.launch();
            nodes.use(Nodes::awaitReady);
            nodes.use(FinalizeIT::finalizeUpgrade);
            for (Part part : standalone.parts()) {
                nodes.use(part::find);
            }
            assertDataIsRefused(nodes.node(0));
        }
    }

    @Test
    @Tag("cluster")
    void aClusterKeepsUsersBansAndSinkPositions() throws IOException {
        try (Nodes nodes = new Archive(Release.SECOND, 3).unpack(folder)) {
            nodes.node(2).exchangeProgram(older);
            nodes.launch();
            nodes.use(this::rollBackAndForth);
        }
    }

    private void rollBackAndForth(Nodes nodes) throws IOException {
        nodes.awaitCalm();
        SinkBacklogs.findDelivered(nodes, SinkBacklogs.PARALLEL);
        try (AdminCalls upgraded = AdminCalls.of(nodes.node(0))) {
            String refusal =
                    assertThrows(
                                    StatusRuntimeException.class,
                                    () ->
                                            upgraded.cluster()
                                                    .finalizeUpgrade(
                                                            FinalizeUpgradeRequest
                                                                    .getDefaultInstance()))
                            .getMessage();
            assertTrue(refusal.contains("node node-3 runs an older release"), refusal);
            upgraded.users()
                    .addUser(
                            AddUserRequest.newBuilder()
                                    .setName(ADDED)
                                    .setPassword(ByteString.copyFromUtf8(Logins.PASSWORD))
                                    .build());
            upgraded.bans()
                    .addBan(
                            AddBanRequest.newBuilder()
                                    .setBan(
                                            Ban.newBuilder()
                                                    .setKind(Ban.Kind.CLIENT)
                                                    .setValue(ADDED))
                                    .build());
        }
        nodes.restart(0, older);
        findOnEveryNode(nodes);

        nodes.restart(2, BrokerProcess.LAUNCHER);
        nodes.restart(0, BrokerProcess.LAUNCHER);
        finalizeUpgrade(nodes);
        findOnEveryNode(nodes);
        nodes.ask(
                admin ->
                        admin.bans()
                                .liftBan(
                                        LiftBanRequest.newBuilder()
                                                .setKind(Ban.Kind.CLIENT)
                                                .setValue(ADDED)
                                                .build()));
        new Bans().find(nodes);
        new Logins().find(nodes);
        SinkBacklogs.findPaused(nodes);

        ClusterNode late = nodes.node(2);
        assertDataIsRefused(late);
        late.loseDisk();
        late.launch();
        late.awaitOutput("the cluster is finalized");
        nodes.node(0).awaitOutput("does not support the cluster's feature level 2");
        late.awaitUnready();
        nodes.node(0).awaitReady();
    }

    private static void findOnEveryNode(Nodes nodes) throws IOException {
        for (int node = 0; node < 3; node++) {
            nodes.connect(Login.ofOneConnection("own").as(ADDED, Logins.PASSWORD)).disconnect();
        }
        for (int node = 0; node < 3; node++) {
            assertEquals(
                    ReasonCode.BANNED, nodes.tryToConnect(Login.ofOneConnection(ADDED)).answer());
        }
        SinkBacklogs.findPositionsUnchanged(nodes);
    }

    private static void finalizeUpgrade(Nodes nodes) {
        assertEquals(1, nodes.node(0).metric("carillon_feature_level"));
        assertEquals(
                2,
                nodes.ask(
                                admin ->
                                        admin.cluster()
                                                .finalizeUpgrade(
                                                        FinalizeUpgradeRequest
                                                                .getDefaultInstance()))
                        .getFeatureLevel());
        for (int node = 0; node < nodes.dataDirs().size(); node++) {
            nodes.node(node).awaitOutput("bans to the metadata store");
            assertEquals(2, nodes.node(node).metric("carillon_feature_level"));
        }
    }

    private void assertDataIsRefused(ClusterNode node) {
        node.kill();
        node.exchangeProgram(older);
        node.launch();
        assertNotEquals(0, node.process().awaitExit());
        assertTrue(
                node.output().contains("finalized at feature level 2 by a newer release"),
                node.output());
    }
}
