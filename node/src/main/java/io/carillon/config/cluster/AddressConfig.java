package io.carillon.config.cluster;

import io.carillon.config.schema.BindAddress;
import io.carillon.config.schema.Key;
import io.carillon.config.schema.KeyGroup;
import io.carillon.config.schema.Problems;
import io.carillon.config.schema.Types;
import io.carillon.config.schema.Values;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The addresses at which the nodes of a cluster reach this one.
 *
 * @param bind for membership, with a port that the other nodes know
 * @param publicAddress the address that they use, if it differs; present if {@code bind} is a
 *     wildcard
 * @param peerBind for links; its port is announced to the others
 * @param peerPublicAddress the address that they use for links, if it differs; present if {@code
 *     peerBind} is a wildcard
 */
public record AddressConfig(
        BindAddress bind,
        Optional<BindAddress> publicAddress,
        BindAddress peerBind,
        Optional<BindAddress> peerPublicAddress) {
    public static final KeyGroup KEYS = new KeyGroup();

    static final Key<BindAddress> BIND =
            KEYS.of(
                    "cluster.bind",
                    Types.BIND,
                    "127.0.0.1:5701",
                    "HOST:PORT for discovery and membership. Unencrypted without cluster.tls");

    static final Key<BindAddress> PUBLIC_ADDRESS =
            KEYS.optional(
                    "cluster.publicAddress",
                    Types.REACHABLE,
                    "10.0.0.1:5701",
                    "Address advertised for cluster.bind, if other nodes must use a different one");

    static final Key<BindAddress> PEER_BIND =
            KEYS.of(
                    "cluster.peerBind",
                    Types.BIND,
                    "127.0.0.1:7701",
                    "HOST:PORT for message routing and replication between nodes; port 0 picks a free port");

    static final Key<BindAddress> PEER_PUBLIC_ADDRESS =
            KEYS.optional(
                    "cluster.peerPublicAddress",
                    Types.REACHABLE,
                    "10.0.0.1:7701",
                    "Address advertised for cluster.peerBind, if other nodes must use a different one");

    public static AddressConfig from(Values values) {
        return new AddressConfig(
                values.get(BIND),
                values.find(PUBLIC_ADDRESS),
                values.get(PEER_BIND),
                values.find(PEER_PUBLIC_ADDRESS));
    }

    /** The address at which other nodes reach this node's Hazelcast member. */
    public BindAddress member() {
        return publicAddress.orElse(bind);
    }

    /** The address for messages from other nodes. Its port is 0 if any free port is bound. */
    public BindAddress peer() {
        return peerPublicAddress.orElse(peerBind);
    }

    /** True if both ports are bound and advertised on loopback addresses only. */
    public boolean isLoopback() {
        return Stream.of(bind, member(), peerBind, peer()).allMatch(BindAddress::isLoopback);
    }

    static void check(Values values, Problems problems) {
        BindAddress bind = values.get(BIND);
        if (bind.port() == 0) {
            problems.add(
                    values.origin(BIND.path()),
                    "cluster.bind needs a port from 1 to 65535: other nodes must know it in advance to discover"
                            + " this node");
        }
        if (bind.port() != 0 && bind.equals(values.get(PEER_BIND))) {
            problems.add("cluster.bind and cluster.peerBind are both " + bind);
        }
        checkWildcard(BIND, PUBLIC_ADDRESS, values, problems);
        checkWildcard(PEER_BIND, PEER_PUBLIC_ADDRESS, values, problems);
    }

    private static void checkWildcard(
            Key<BindAddress> bind, Key<BindAddress> reached, Values values, Problems problems) {
        BindAddress address = values.get(bind);
        if (address.isWildcard() && values.find(reached).isEmpty()) {
            problems.add(
                    values.origin(bind.path()),
                    bind.path()
                            + " "
                            + address
                            + " is a wildcard address, which cannot be advertised to other nodes: bind a specific address,"
                            + " or set "
                            + reached.path());
        }
    }
}
