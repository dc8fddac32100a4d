package io.carillon.peers;

import io.carillon.mqtt.packet.Packet;
import io.carillon.mqtt.packet.QoS;
import io.carillon.mqtt.packet.ReasonCode;
import io.carillon.mqtt.packet.Will;
import io.carillon.record.Principal;
import io.carillon.session.SessionCommand;
import io.carillon.shard.api.Liveness;
import io.carillon.shard.api.WillCopy;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A message between the node of a connection and the one that leads the shard of its client id.
 * Both name the connection by a number of its node, which is new each time that the connection is
 * announced to a leader: what still comes under an older one is void.
 */
public sealed interface SessionMessage extends PeerMessage {
    /** To the leader. */
    sealed interface ToLeader extends SessionMessage {
        long connection();
    }

    /** To the node of the connection. */
    sealed interface ToConnection extends SessionMessage {
        long connection();
    }

    /** About all connections of a node to a shard, by the number of a call. */
    sealed interface OfShard extends SessionMessage {
        long call();
    }

    /** A new leader's question to all nodes, and their answer. */
    sealed interface ReattachRound extends OfShard {}

    /** A node's question to all leaders, and their answer. */
    sealed interface Audit extends OfShard {}

    /** A connection asks to be the one of its client id; see {@code AttachRequest}. */
    record Attach(
            long connection,
            String clientId,
            Principal principal,
            boolean cleanStart,
            long sessionExpirySeconds,
            int receiveMaximum,
            @Nullable Will will,
            long caller,
            @Nullable String address)
            implements ToLeader {}

    /** A connection that another leader attached announces itself; see {@code ReattachRequest}. */
    record Reattach(
            long connection,
            String clientId,
            Principal principal,
            long attachment,
            boolean durable,
            boolean stored,
            int receiveMaximum,
            @Nullable String address)
            implements ToLeader {}

    /**
     * A command of an attached connection. A detach is answered by {@link Detached} or {@link
     * Refused}.
     */
    record Command(long connection, SessionCommand command) implements ToLeader {}

    /** Asks whether the client still waits for its CONNACK. From feature level 4. */
    record Probe(long connection) implements ToConnection {}

    /** The response to a {@link Probe}. */
    record Probed(long connection, Liveness liveness) implements ToLeader {}

    /** The client's Maximum Packet Size; follows an attach or reattach. From feature level 4. */
    record PacketLimit(long connection, int bytesMax) implements ToLeader {}

    /** Precedes {@link Attached}; see {@link WillCopy}. From feature level 5. */
    record RelayWill(long connection, WillCopy will) implements ToConnection {}

    /** The client is in. */
    record Attached(
            long connection,
            long attachment,
            boolean sessionPresent,
            boolean durable,
            Map<String, QoS> subscriptions)
            implements ToConnection {}

    /**
     * The client is not let in; with {@code USE_ANOTHER_SERVER}: nothing more comes from this node,
     * which may be because it doesn't lead, and the connection is to announce itself again.
     */
    record Refused(long connection, ReasonCode reason, String cause) implements ToConnection {}

    /** Packets of the durable session, in the order in which the client must see them. */
    record ToClient(long connection, List<Packet> packets) implements ToConnection {
        public ToClient {
            packets = List.copyOf(packets);
        }
    }

    /** Confirms {@link SessionCommand.Recheck#PAUSE}. */
    record Paused(long connection) implements ToConnection {}

    /** That the connection has ended is durable. */
    record Detached(long connection) implements ToConnection {}

    /** The leader of the shard asks whether it was told of all connections. */
    record ReattachCall(long call, int shard) implements ReattachRound {}

    /** All connections are announced, by what was told before; see {@link ReattachCall}. */
    record AllAnnounced(long call, int shard) implements ReattachRound {}

    /**
     * A node that others may have given up asks the leader of the shard which of its connections,
     * announced before, are in still.
     */
    record AuditRequest(long call, int shard) implements Audit {}

    /** Those that are not were told to close; see {@link AuditRequest}. */
    record AuditDone(long call, int shard) implements Audit {}

    /** The connection is to end. */
    record Close(long connection, ReasonCode reason, String cause) implements ToConnection {}
}
