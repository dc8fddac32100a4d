package io.carillon.node.cluster.messaging;

import io.carillon.cluster.NodeId;
import io.carillon.cluster.link.message.Delivery;
import io.carillon.cluster.messaging.PeerMessageDispatcher;
import io.carillon.cluster.messaging.PeerMessageType;
import io.carillon.cluster.messaging.PeerSender;
import io.carillon.cluster.ownership.Leaders;
import io.carillon.cluster.ownership.Ownership;
import io.carillon.loop.Loop;
import io.carillon.shard.Shards;
import java.nio.ByteBuffer;
import java.util.BitSet;
import java.util.Collection;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells other nodes when this one's disk is nearly full. A follower writes what its leader sends:
 * so a shard that is led here does not grow while one of its copies has no room. On the cluster
 * loop.
 */
public final class FullDiskProtocol {
    private static final Logger LOG = LoggerFactory.getLogger("io.carillon.node.cluster");
    private static final long LOOK_MILLIS = 1_000;
    private static final byte[] FULL = {1};
    private static final byte[] HAS_ROOM = {0};

    private final Loop loop;
    private final PeerSender sender;
    private final Leaders leaders;
    private final Shards shards;
    private final Set<NodeId> full = new HashSet<>();

    private FullDiskProtocol(Loop loop, PeerSender sender, Leaders leaders, Shards shards) {
        this.loop = loop;
        this.sender = sender;
        this.leaders = leaders;
        this.shards = shards;
    }

    /** Begins to look and to listen. */
    public static void start(
            Loop loop,
            PeerSender sender,
            PeerMessageDispatcher dispatcher,
            Leaders leaders,
            Shards shards) {
        FullDiskProtocol protocol = new FullDiskProtocol(loop, sender, leaders, shards);
        dispatcher.on(PeerMessageType.DISK, protocol::hear);
        dispatcher.onUp(
                node -> sender.offer(node, Delivery.KEPT, PeerMessageType.DISK, protocol.report()));
        dispatcher.onDown(protocol.full::remove);
        protocol.look();
    }

    private void look() {
        loop.schedule(LOOK_MILLIS, this::look);
        // Repeated, since a change can be lost with a link, or happen across a restart.
        sender.tellAll(Delivery.KEPT, PeerMessageType.DISK, report());
        // A report may arrive after its node has left.
        Set<NodeId> members = full.stream().filter(sender::isThere).collect(Collectors.toSet());
        shards.diskSpace()
                .stopGrowth(
                        heldBy(members, leaders.all()),
                        members.stream().map(NodeId::name).toList());
    }

    private byte[] report() {
        return shards.diskSpace().hasRoom() ? HAS_ROOM : FULL;
    }

    private void hear(NodeId from, ByteBuffer body) {
        boolean isFull = body.hasRemaining() && body.get() != 0;
        if (isFull && full.add(from)) {
            LOG.warn(
                    "the disk of node {} is nearly full (storage.diskFreeMin): shards with a replica there"
                            + " reject messages until space is freed",
                    from);
        } else if (!isFull && full.remove(from)) {
            LOG.info("the disk of node {} has free space again", from);
        }
    }

    /** The shards of which one of the nodes has a copy. */
    static BitSet heldBy(Set<NodeId> nodes, Collection<Ownership> shards) {
        BitSet held = new BitSet();
        if (!nodes.isEmpty()) {
            for (Ownership shard : shards) {
                if (nodes.stream().anyMatch(shard::isHeldBy)) {
                    held.set(shard.shard().number());
                }
            }
        }
        return held;
    }
}
