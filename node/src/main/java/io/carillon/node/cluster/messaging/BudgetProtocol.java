package io.carillon.node.cluster.messaging;

import io.carillon.budget.BudgetReport;
import io.carillon.budget.DiskBudget;
import io.carillon.cluster.NodeId;
import io.carillon.cluster.link.message.Delivery;
import io.carillon.cluster.messaging.PeerMessageDispatcher;
import io.carillon.cluster.messaging.PeerMessageType;
import io.carillon.cluster.messaging.PeerSender;
import io.carillon.cluster.ownership.Leaders;
import io.carillon.loop.Loop;
import io.carillon.metadata.Capability;
import io.carillon.shard.Shards;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.IntPredicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Exchanges the nodes' reports on the disk budget, from feature level 3 on. On the cluster loop.
 */
public final class BudgetProtocol {
    private static final Logger LOG = LoggerFactory.getLogger("io.carillon.node.cluster");
    private static final long IDLE_MILLIS = 1_000;
    private static final long BORROWING_MILLIS = 250;

    private final Loop loop;
    private final PeerSender sender;
    private final Leaders leaders;
    private final Shards shards;
    private final Map<NodeId, BudgetReport> reports = new HashMap<>();

    private BudgetProtocol(Loop loop, PeerSender sender, Leaders leaders, Shards shards) {
        this.loop = loop;
        this.sender = sender;
        this.leaders = leaders;
        this.shards = shards;
    }

    public static void start(
            Loop loop,
            PeerSender sender,
            PeerMessageDispatcher dispatcher,
            Leaders leaders,
            Shards shards) {
        BudgetProtocol protocol = new BudgetProtocol(loop, sender, leaders, shards);
        dispatcher.on(PeerMessageType.BUDGET, protocol::receive);
        dispatcher.onDown(protocol.reports::remove);
        protocol.exchange();
    }

    private void exchange() {
        DiskBudget budget = shards.diskSpace().budget();
        BudgetReport own = budget.report();
        loop.schedule(
                own == null || own.shards().isEmpty() ? IDLE_MILLIS : BORROWING_MILLIS,
                this::exchange);
        if (own != null && shards.features().allows(Capability.DISK_BUDGET)) {
            sender.tellAll(Delivery.URGENT, PeerMessageType.BUDGET, own.encode());
            reports.keySet().removeIf(node -> !sender.isThere(node));
            budget.setCluster(
                    replicas(sender.self()),
                    reports.entrySet().stream()
                            .map(
                                    each ->
                                            new DiskBudget.Node(
                                                    each.getValue(), replicas(each.getKey())))
                            .toList());
        }
    }

    private IntPredicate replicas(NodeId node) {
        return FullDiskProtocol.heldBy(Set.of(node), leaders.all())::get;
    }

    private void receive(NodeId from, ByteBuffer body) {
        byte[] bytes = new byte[body.remaining()];
        body.get(bytes);
        try {
            reports.put(from, BudgetReport.decode(bytes));
        } catch (IllegalArgumentException e) {
            LOG.warn("ignoring a message from node {}: {}", from, e.getMessage());
        }
    }
}
