package io.carillon.peers.publish;

import io.carillon.cluster.NodeId;
import io.carillon.cluster.interest.InFlightWork;
import io.carillon.delivery.PublishReceipt;
import io.carillon.delivery.ShardDelivery;
import io.carillon.loop.AnyThread;
import io.carillon.loop.Loop;
import io.carillon.mqtt.packet.QoS;
import io.carillon.mqtt.packet.ReasonCode;
import io.carillon.mqtt.packet.TopicFilter;
import io.carillon.peers.PeerMessage.AllStored;
import io.carillon.peers.PeerMessage.Stored;
import io.carillon.peers.Peers;
import io.carillon.peers.ShardLeaders;
import io.carillon.peers.Starts;
import io.carillon.peers.route.PeerNode;
import io.carillon.record.SelectedMember;
import io.carillon.session.DropHistory;
import io.carillon.session.DropRecord;
import io.carillon.shard.Shards;
import io.carillon.shard.api.Publication;
import io.carillon.shard.api.Receipt;
import io.carillon.shard.api.ShardMessage.Purpose;
import io.carillon.shard.api.ShardRouter;
import io.carillon.shard.api.SharedSelection;
import io.carillon.topic.DeliveryLoops;
import io.carillon.topic.LoopTargets;
import io.carillon.topic.Subscriber;
import io.carillon.topic.Target;
import io.carillon.topic.Targets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The ways of a node of a cluster: the one place where it is decided, in order, what goes to a
 * shard of this node and what to another node. On the cluster loop, but for {@link #deliver} and
 * the counters.
 *
 * <p>What somebody waits for is kept until it is answered, and goes to the next leader of its shard
 * if the last one did not answer: it has a number then, by which a shard knows what it has. What
 * nobody waits for goes once or not at all.
 */
@AnyThread
public final class PublishDispatcher implements ShardDelivery {
    private final Loop loop;
    private final DeliveryLoops deliveryLoops;
    private final Shards shards;
    private final Starts starts;
    private final LocalSharedMembers here;
    private final Settings settings;
    private final DeliveryBudget budget;
    private final DeliverySender sender;
    private final PendingRetained retained = new PendingRetained();
    private final LongAdder dropped = new LongAdder();

    /** What was dropped last, by shard. */
    private final Map<Integer, DropHistory> lost = new HashMap<>();

    /**
     * Bounds, and a name.
     *
     * @param congestedBytes from so many unanswered bytes on, publishers should pause
     * @param bytesMax from so many on, further publications are refused
     * @param source what this start of the node calls itself in the numbers of messages; below 0,
     *     and like no other's
     */
    public record Settings(long congestedBytes, long bytesMax, long source) {}

    /**
     * @param publisher the router; asked for when a message of a shared subscription needs another
     *     member
     * @param starts of the nodes that are members
     * @param here get what was chosen for them when it is routed again
     */
    public PublishDispatcher(
            Loop loop,
            DeliveryLoops deliveryLoops,
            Shards shards,
            Peers peers,
            ShardLeaders leaders,
            Supplier<ShardRouter> publisher,
            Starts starts,
            LocalSharedMembers here,
            Settings settings) {
        this.loop = loop;
        this.deliveryLoops = deliveryLoops;
        this.shards = shards;
        this.starts = starts;
        this.here = here;
        this.settings = settings;
        this.budget = new DeliveryBudget(settings.congestedBytes(), settings.bytesMax());
        this.sender =
                new DeliverySender(
                        loop, shards, peers, leaders, publisher, settings.source(), budget);
    }

    /** True while so much is unanswered that publishers should pause. Any thread. */
    public boolean congested() {
        return budget.congested();
    }

    /**
     * Counts time against the shards without a leader. One that exceeds the limit is unavailable
     * until it has a leader again: what needs it is rejected.
     */
    public void age(long millis, long failoverMillisMax) {
        loop.assertInside();
        sender.age(millis, failoverMillisMax);
    }

    /** See {@link #age}. Any thread. */
    public boolean isShardUnavailable(int shard) {
        return toShard(shard).isUnavailable();
    }

    /** The same for the shard of a client ID. */
    public boolean isShardUnavailable(String clientId) {
        return isShardUnavailable(shards.number(clientId));
    }

    /** Bytes of what is not answered yet. Any thread. */
    public long unansweredBytes() {
        return budget.total();
    }

    /** QoS 0 messages that found no leader of their shard. Any thread. */
    public long dropped() {
        return dropped.sum();
    }

    /** What was sent again because its shard had another leader. Any thread. */
    public long sentAgain() {
        return sender.sentAgain();
    }

    /**
     * Retained messages that were matched by now and are not stored yet: who subscribes where this
     * node did not know of it finds them only then.
     */
    public InFlightWork retainedUnderWay() {
        return retained;
    }

    @Override
    public void retain(Publication publication, @Nullable PublishReceipt receipt) {
        Receipt whole = receipt == null ? null : retained.count(receipt.share());
        loop.execute(() -> retain(publication, whole));
    }

    private void retain(Publication publication, @Nullable Receipt whole) {
        if (isTooMuch(whole)) {
            return;
        }
        DeliveryStream stream = retainingStream(publication);
        List<OutgoingPublish> frames = new ArrayList<>(1);
        give(new PendingDelivery(publication, stream, new Purpose.Retaining(), whole), frames);
        frames.forEach(sender::send);
    }

    /** True if something for which somebody waits is refused. */
    private boolean isTooMuch(@Nullable Receipt whole) {
        if (whole == null || unansweredBytes() <= settings.bytesMax()) {
            return false;
        }
        whole.done(ReasonCode.IMPLEMENTATION_SPECIFIC_ERROR);
        return true;
    }

    @Override
    public long place(Subscriber member) {
        int deliveryLoop = member.deliveryLoop();
        return switch (deliveryLoops.kind(deliveryLoop)) {
            case EVENT_LOOP -> settings.source();
            case SHARD, FAR_SHARD -> deliveryLoops.shardOf(deliveryLoop);
            case PEER -> starts.of(((PeerNode) member).node());
        };
    }

    @Override
    public void deliver(
            Publication publication,
            LoopTargets[] match,
            List<Target> members,
            List<SharedSelection.One> chosen,
            @Nullable PublishReceipt receipt) {
        Receipt whole = receipt == null ? null : receipt.share();
        loop.execute(() -> deliver(publication, match, members, chosen, whole));
    }

    private void deliver(
            Publication publication,
            LoopTargets[] match,
            List<Target> members,
            List<SharedSelection.One> chosen,
            @Nullable Receipt whole) {
        if (isTooMuch(whole)) { // all of it or nothing
            return;
        }
        if (whole != null && isRejectedWhole(publication, match, whole)) {
            whole.done(ReasonCode.IMPLEMENTATION_SPECIFIC_ERROR);
            return;
        }
        PublishReceipt parts = whole == null ? null : new PublishReceipt(whole);
        List<OutgoingPublish> frames = new ArrayList<>(1);
        for (LoopTargets each : match) {
            DeliveryStream stream = stream(each, match);
            if (stream != null) {
                give(publication, stream, new Purpose.Matching(), parts, frames);
            }
        }
        for (Target member : members) {
            Purpose purpose = new Purpose.Member(filterOf(member));
            give(publication, stream(member.subscriber()), purpose, parts, frames);
        }
        for (SharedSelection.One one : chosen) {
            give(publication, one, parts, frames);
        }
        frames.forEach(sender::send);
        if (parts != null) {
            parts.seal();
        }
    }

    /**
     * A client's QoS 2 message goes to no shard if one rejects it, or each retry would be a
     * duplicate. Other messages still reach the available shards.
     */
    private boolean isRejectedWhole(Publication publication, LoopTargets[] match, Receipt whole) {
        if (publication.qos() != QoS.EXACTLY_ONCE || publication.attachment() == 0) {
            return false;
        }
        for (LoopTargets each : match) {
            DeliveryStream stream = stream(each, match);
            if (stream != null && stream.rejects(whole.failsFast())) {
                return true;
            }
        }
        return publication.retain() && retainingStream(publication).rejects(whole.failsFast());
    }

    private DeliveryStream retainingStream(Publication publication) {
        return toShard(shards.number(publication.message().topic().name()));
    }

    /** To where it was chosen to go. Transient sessions are gone with the start of their node. */
    private void give(
            Publication publication,
            SharedSelection.One one,
            @Nullable PublishReceipt parts,
            List<OutgoingPublish> frames) {
        SelectedMember selected = one.selected();
        Target target = one.target();
        long place = selected.place();
        if (place >= 0) {
            Purpose purpose = new Purpose.Member(selected.sharedFilter());
            give(publication, toShard((int) place), purpose, parts, frames);
            return;
        }
        Purpose.Member purpose = new Purpose.Member(selected.sharedFilter(), place);
        NodeId node = starts.node(place);
        if (place == settings.source()) {
            here.give(publication, purpose, parts == null ? _ -> {} : parts.share());
        } else if (node != null) {
            give(publication, sender.ways().toNode(node), purpose, parts, frames);
        } else if (target != null) { // it was not given to anybody yet
            Purpose any = new Purpose.Member(selected.sharedFilter());
            give(publication, stream(target.subscriber()), any, parts, frames);
        }
    }

    private void give(
            Publication publication,
            DeliveryStream stream,
            Purpose purpose,
            @Nullable PublishReceipt parts,
            List<OutgoingPublish> frames) {
        Receipt share = parts == null ? null : parts.share();
        give(new PendingDelivery(publication, stream, purpose, share), frames);
    }

    private void give(PendingDelivery delivery, List<OutgoingPublish> frames) {
        if (!sender.give(delivery, frames)) {
            dropped.increment();
            Publication publication = delivery.publication();
            lost.computeIfAbsent(delivery.stream().shard(), _ -> new DropHistory())
                    .add(
                            publication.message().topic().name(),
                            publication.qos(),
                            DropRecord.Reason.NO_LEADER,
                            System.currentTimeMillis());
        }
    }

    @Override
    public CompletableFuture<List<DropRecord>> lost(int shard) {
        return CompletableFuture.supplyAsync(() -> DropHistory.newestFirst(lost.get(shard)), loop);
    }

    /** The way to the subscribers of a delivery loop, or null if they have it already. */
    private @Nullable DeliveryStream stream(LoopTargets targets, LoopTargets[] match) {
        int deliveryLoop = targets.deliveryLoop();
        return switch (deliveryLoops.kind(deliveryLoop)) {
            case EVENT_LOOP -> null;
            case SHARD -> toShard(deliveryLoops.shardOf(deliveryLoop));
            case FAR_SHARD -> {
                int shard = deliveryLoops.shardOf(deliveryLoop);
                // Both while leaders change.
                yield hasLoop(match, deliveryLoops.shardLoop(shard)) ? null : toShard(shard);
            }
            case PEER -> sender.ways().toNode(nodeOf(targets.targets()));
        };
    }

    /** The way to a member of a shared subscription. */
    private DeliveryStream stream(Subscriber member) {
        int deliveryLoop = member.deliveryLoop();
        return switch (deliveryLoops.kind(deliveryLoop)) {
            case EVENT_LOOP -> throw new IllegalArgumentException(member + " is here");
            case SHARD, FAR_SHARD -> toShard(deliveryLoops.shardOf(deliveryLoop));
            case PEER -> sender.ways().toNode(((PeerNode) member).node());
        };
    }

    private DeliveryStream toShard(int shard) {
        return sender.ways().toShard(shard);
    }

    /** The answer of another node. */
    public void received(Stored stored) {
        loop.assertInside();
        sender.answered(stored.receipt(), stored.outcome(), stored.elsewhere());
    }

    /** The answer of another node to several frames. */
    public void received(AllStored stored) {
        loop.assertInside();
        for (long receipt : stored.receipts()) {
            sender.answered(receipt, ReasonCode.SUCCESS, List.of());
        }
    }

    /**
     * The node is gone, was started anew, or had taken this one for gone: what it was sent, it may
     * have or not.
     */
    public void gone(NodeId node) {
        loop.assertInside();
        sender.gone(node);
    }

    private static boolean hasLoop(LoopTargets[] match, int deliveryLoop) {
        for (LoopTargets each : match) {
            if (each.deliveryLoop() == deliveryLoop) {
                return true;
            }
        }
        return false;
    }

    private static NodeId nodeOf(Targets targets) {
        for (Target[] chunk : targets.chunks()) {
            for (Target target : chunk) {
                return ((PeerNode) target.subscriber()).node();
            }
        }
        throw new IllegalArgumentException("a delivery loop without targets");
    }

    private static String filterOf(Target member) {
        TopicFilter filter = member.sharedFilter();
        if (filter == null) {
            throw new IllegalArgumentException(member + " is no member of a shared subscription");
        }
        return filter.text();
    }
}
