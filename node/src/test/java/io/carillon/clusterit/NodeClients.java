package io.carillon.clusterit;

import static org.awaitility.Awaitility.await;

import io.carillon.e2e.broker.Names;
import io.carillon.e2e.client.ClientKind;
import io.carillon.e2e.client.ClientOptions;
import io.carillon.e2e.client.Clients;
import io.carillon.e2e.client.Endpoint;
import io.carillon.e2e.client.RefusedException;
import io.carillon.e2e.client.TestClient;
import io.carillon.e2e.client.Transport;
import io.carillon.testing.cluster.ClusterNode;
import java.time.Duration;
import java.util.Optional;

/** The clients of one test, each at a node; all end with it. */
final class NodeClients implements AutoCloseable {
    private static final int SERVER_UNAVAILABLE = 0x88;

    private final Clients clients = new Clients();
    private boolean waitsForLease;

    /**
     * For tests that are not about availability: after a stall, a node briefly rejects connections.
     */
    static NodeClients toleratingStalls() {
        NodeClients tolerant = new NodeClients();
        tolerant.waitsForLease = true;
        return tolerant;
    }

    static Endpoint endpoint(ClusterNode node) {
        return new Endpoint(
                Transport.TCP,
                node.mqtt().getHostString(),
                node.mqtt().getPort(),
                Optional.empty());
    }

    /** A connected client whose session ends with its connection. */
    TestClient connect(ClusterNode node) {
        return connect(node, ClientOptions.transientSession(Names.clientId()));
    }

    TestClient connect(ClusterNode node, ClientOptions options) {
        return connect(endpoint(node), options);
    }

    TestClient connect(Endpoint endpoint, ClientOptions options) {
        if (!waitsForLease) {
            return clients.connect(ClientKind.HIVEMQ_5, endpoint, options);
        }
        return await("the node accepts connections")
                .pollInSameThread()
                .dontCatchUncaughtExceptions()
                .pollDelay(Duration.ZERO)
                .ignoreExceptionsMatching(
                        e ->
                                e instanceof RefusedException refused
                                        && refused.code() == SERVER_UNAVAILABLE)
                .until(() -> clients.connect(ClientKind.HIVEMQ_5, endpoint, options), _ -> true);
    }

    /** A client that is not connected yet. */
    TestClient open(ClusterNode node, ClientOptions options) {
        return clients.open(ClientKind.HIVEMQ_5, endpoint(node), options);
    }

    @Override
    public void close() {
        clients.close();
    }
}
