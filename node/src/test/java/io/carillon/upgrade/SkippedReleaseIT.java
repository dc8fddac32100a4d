package io.carillon.upgrade;

import static org.junit.jupiter.api.Assertions.assertFalse;

import io.carillon.testing.Release;
import io.carillon.testing.WithOwnNodes;
import io.carillon.testing.cluster.Cluster;
import io.carillon.testing.cluster.ClusterNode;
import io.carillon.testing.cluster.Host;
import io.carillon.testing.cluster.Loopback;
import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.X509Bundle;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

/** A node with an empty disk meets 0.1, which is too old and has no TLS on Hazelcast's port. */
@WithOwnNodes
@ResourceLock(WithOwnNodes.HEAVY)
@Order(WithOwnNodes.HEAVY_ORDER)
@Tag("soak")
final class SkippedReleaseIT {
    @TempDir Path folder;

    @Test
    void theVersionConflictIsReportedOnceTheCertificateIsTrusted() throws Exception {
        X509Bundle ca = authority();
        Path trusted = Files.writeString(folder.resolve("ca.pem"), ca.getCertificatePEM());
        try (Cluster cluster =
                new Cluster(
                        folder,
                        List.of(host(), host()),
                        List.of(
                                "cluster.shards=1",
                                "cluster.replicas=2",
                                "cluster.tls.authority=" + trusted))) {
            ClusterNode older = cluster.node(0);
            ClusterNode empty = cluster.node(1);
            older.exchangeProgram(Release.THIRD.distribution().resolve("bin/carillon"));
            older.configure(certify(older, authority()));
            empty.configure(certify(empty, ca));
            cluster.nodes().forEach(ClusterNode::launch);
            older.awaitOutput("1 of 2 nodes of cluster");
            empty.awaitOutput("presented no trusted certificate");
            empty.await(
                    "health named the cause", () -> empty.clusterHealth().contains("TLS failure"));
            assertFalse(empty.output().contains(") is up"), empty::output);

            certify(older, ca);
            empty.awaitOutput("upgrade by one minor version at a time");
            empty.awaitUnready();
        }
    }

    /** Both cluster ports on one address, as on a real host. */
    private static Host host() {
        String address = Loopback.host().address();
        return new Host(address, address + ":5701", List.of());
    }

    private List<String> certify(ClusterNode node, X509Bundle issuer) throws Exception {
        X509Bundle own = new CertificateBuilder().ecp256().subject("CN=node").buildIssuedBy(issuer);
        return List.of(
                "cluster.tls.certificate="
                        + Files.writeString(
                                folder.resolve(node.name() + ".pem"), own.getCertificatePEM()),
                "cluster.tls.privateKey="
                        + Files.writeString(
                                folder.resolve(node.name() + ".key"), own.getPrivateKeyPEM()));
    }

    private static X509Bundle authority() throws Exception {
        return new CertificateBuilder()
                .ecp256()
                .subject("CN=nodes")
                .setIsCertificateAuthority(true)
                .buildSelfSigned();
    }
}
