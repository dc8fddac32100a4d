package io.carillon.cluster.membership;

import io.carillon.cluster.tls.PeerTls;
import io.carillon.cluster.tls.TlsHandshake;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides which of Hazelcast's connections use TLS, and closes those that are no longer allowed.
 * Thread-safe.
 */
final class MemberTls {
    private static final Logger LOG = LoggerFactory.getLogger("io.carillon.cluster.membership");

    /** Ends the handshake of a node that knows that the cluster is at feature level 3. */
    private static final byte FINALIZED = 1;

    private record Connection(@Nullable SSLEngine engine, Runnable close) {}

    private final @Nullable PeerTls tls;
    private final Predicate<InetAddress> mayRunOlderRelease;
    private final Map<Socket, Connection> connections = new ConcurrentHashMap<>();
    private volatile boolean finalized;

    MemberTls(Optional<PeerTls> tls, Predicate<InetAddress> mayRunOlderRelease) {
        this.mayRunOlderRelease = mayRunOlderRelease;
        this.tls = tls.orElse(null);
        tls.ifPresent(each -> each.onAuthorityRemoved(this::closeDisallowed));
    }

    boolean isOffered() {
        return tls != null;
    }

    /** From now on, a peer's older release is no reason for plaintext. */
    void finalized() {
        if (!finalized) {
            finalized = true;
            closeDisallowed();
        }
    }

    /**
     * Runs the handshake if both sides offer TLS. Blocks, and throws if the peer is not allowed.
     */
    void secure(Socket socket, boolean isClient, Greeting.@Nullable Details peer)
            throws IOException {
        if (tls == null) {
            return;
        }
        SSLEngine engine = null;
        if (peer != null && peer.offersTls()) {
            engine = tls.newEngine(isClient);
            // A node with an empty disk learns the level here.
            if ((TlsHandshake.run(engine, socket, finalized ? FINALIZED : 0) & FINALIZED) != 0) {
                finalized();
            }
        } else if (!tls.allowsPlaintext() && (finalized || peer != null)) {
            throw new SSLException(
                    peer == null
                            ? "its release has no TLS on this port, which feature level 3 requires"
                            : "it has no cluster.tls, and cluster.tls.allowPlaintext is false");
        } else if (!tls.allowsPlaintext() && !mayRunOlderRelease.test(socket.getInetAddress())) {
            throw new SSLException(
                    "its release has no TLS on this port, and its host presented no trusted certificate on this node's"
                            + " cluster.peerBind port (if it uses another port or address, set cluster.tls.allowPlaintext until this"
                            + " node has joined)");
        }
        connections.keySet().removeIf(Socket::isClosed);
        connections.put(socket, new Connection(engine, () -> {}));
    }

    /**
     * Hands a secured socket to Hazelcast, unless the trust has changed since its handshake.
     *
     * @return its engine, or null for plaintext
     */
    @Nullable SSLEngine attach(Socket socket, Runnable close) {
        if (tls == null) {
            return null;
        }
        Connection connection =
                connections.computeIfPresent(
                        socket, (_, secured) -> new Connection(secured.engine(), close));
        if (connection == null || !isAllowed(connection.engine())) {
            close.run();
            throw new IllegalStateException("the connection is not authenticated");
        }
        return connection.engine();
    }

    private boolean isAllowed(@Nullable SSLEngine engine) {
        return tls == null
                || (engine == null
                        ? tls.allowsPlaintext() || !finalized
                        : tls.trusts(engine.getSession()));
    }

    private void closeDisallowed() {
        connections.forEach(
                (socket, connection) -> {
                    if (!socket.isClosed() && !isAllowed(connection.engine())) {
                        LOG.info(
                                "closing the membership connection with {}: it was not authenticated by a currently trusted CA",
                                socket.getRemoteSocketAddress());
                        connection.close().run();
                    }
                });
    }
}
