package io.carillon.clusterit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.carillon.e2e.broker.Names;
import io.carillon.e2e.client.ClientOptions;
import io.carillon.e2e.client.Message;
import io.carillon.e2e.client.TestClient;
import io.carillon.testing.BrokerProcess;
import io.carillon.testing.WithOwnNodes;
import io.carillon.testing.cluster.Cluster;
import io.carillon.testing.cluster.ClusterNode;
import io.carillon.testing.cluster.Loopback;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One node of a cluster has less free disk space than its configured minimum. */
@WithOwnNodes
@Tag("cluster")
final class FullDiskIT {
    /** Enough sessions that each shard has some. */
    private static final int SESSIONS = 12;

    @TempDir Path folder;

    @AutoClose private final NodeClients clients = new NodeClients();
    private final String topic = Names.topic();

    @Test
    void shardsThatNeedItForTheirQuorumRejectMessages() {
        List<String> common =
                List.of(
                        "cluster.size=2",
                        "cluster.shards=4",
                        "cluster.replicas=2",
                        BrokerProcess.REPORT_REJECTIONS,
                        Cluster.TOLERATE_STALLS);
        List<String> own = List.of("storage.diskFreeMin=1TiB");
        try (Cluster cluster =
                        new Cluster(folder.resolve("full"), List.of(Loopback.host()), common);
                ClusterNode full = cluster.stranger("node-2", Loopback.host(), 2, own)) {
            try {
                full.launch();
                cluster.start();
                full.awaitReady();
                ClusterNode node = cluster.node(0);
                node.awaitOutput("the disk of node node-2 is nearly full");
                // Shards stop growing up to a second after that log line.
                node.await("shards stopped growing", () -> node.metric("carillon_disk_full") == 1);
                for (int i = 0; i < SESSIONS; i++) {
                    TestClient away =
                            clients.connect(node, ClientOptions.durableSession(Names.clientId()));
                    away.subscribe(topic, 1);
                    away.disconnect();
                }
                TestClient publisher = clients.connect(node);
                Message message = Message.of(topic, "x", 1);
                assertThrows(CompletionException.class, () -> publisher.publishing(message).join());
                assertEquals(0, node.metric("carillon_queued_total"));
            } catch (Throwable e) {
                System.err.println(cluster.outputs() + "\n----- " + full + "\n" + full.output());
                throw e;
            }
        }
    }
}
