package io.carillon.node.environment;

import io.carillon.cluster.link.PeerLinks;
import io.carillon.cluster.link.grpc.LinkException;
import io.carillon.cluster.link.grpc.LinkTls;
import io.carillon.cluster.membership.JoinFailed;
import io.carillon.cluster.membership.MemberSettings;
import io.carillon.cluster.messaging.HostResolver;
import io.carillon.loop.Loop;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;

/** A node's links to its peers. */
public interface PeerNetwork extends AutoCloseable {
    /** The cluster loop. */
    Loop loop();

    /** The links of each lane, the cluster loop's first. */
    List<PeerLinks> lanes();

    int port();

    HostResolver resolver();

    LinkTls.Loaded reloadCertificates() throws LinkException;

    /** Whether an authenticated node of an older release listens there. Blocks. */
    boolean findsOlderRelease(InetSocketAddress peer);

    /** Discovers the other nodes. May block for seconds. */
    Membership join(
            MemberSettings settings,
            CompletableFuture<Void> finalized,
            Predicate<InetAddress> mayRunOlderRelease)
            throws JoinFailed;

    @Override
    void close();
}
