package io.carillon.peers.publish;

import io.carillon.cluster.NodeId;
import io.carillon.delivery.PublishReceipt;
import io.carillon.loop.Loop;
import io.carillon.mqtt.packet.ReasonCode;
import io.carillon.mqtt.packet.TopicFilter;
import io.carillon.peers.PeerMessage.Part;
import io.carillon.peers.Peers;
import io.carillon.peers.ShardLeaders;
import io.carillon.shard.Shards;
import io.carillon.shard.api.Publication;
import io.carillon.shard.api.Receipt;
import io.carillon.shard.api.ShardMessage;
import io.carillon.shard.api.ShardMessage.Purpose;
import io.carillon.shard.api.ShardRouter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives pending deliveries to whoever takes them now: a shard of this node, or another node. What
 * somebody waits for is kept until it is answered; what is not taken goes again, with all behind
 * it, to whoever takes it then. On the cluster loop, but for the counters.
 */
final class DeliverySender {
    private static final Logger LOG = LoggerFactory.getLogger("io.carillon.peers.publish");
    private static final long RETRY_MILLIS = 100;

    /** In place of a frame's number: it is with a shard of this node. */
    private static final long HERE = -1;

    private static final long NOWHERE = 0;

    private final Loop loop;
    private final Shards shards;
    private final Peers peers;
    private final Supplier<ShardRouter> publisher;

    /** What this start of the node calls itself. */
    private final long source;

    private final DeliveryStreams ways;
    private final Map<Long, OutgoingPublish> underWay = new HashMap<>();
    private final LongAdder sentAgain = new LongAdder();

    /** Begins elsewhere at each start: a late answer to an earlier one must not fit. */
    private long lastFrame;

    private boolean retryComes;

    DeliverySender(
            Loop loop,
            Shards shards,
            Peers peers,
            ShardLeaders leaders,
            Supplier<ShardRouter> publisher,
            long source,
            DeliveryBudget budget) {
        this.ways = new DeliveryStreams(budget);
        this.loop = loop;
        this.shards = shards;
        this.peers = peers;
        this.publisher = publisher;
        this.source = source;
        this.lastFrame = source >>> 2;
        for (int i = 0; i < leaders.count(); i++) {
            ways.addShard(leaders.leader(i));
        }
        leaders.listen(this::leaderChanged);
    }

    /** What was sent again since it had not been taken. Any thread. */
    long sentAgain() {
        return sentAgain.sum();
    }

    DeliveryStreams ways() {
        return ways;
    }

    /**
     * Takes it into the order of its way, and gives it at once if nothing stands before it.
     *
     * @param frames gets what is to be sent for it; see {@link #send}
     * @return false if nobody takes it now and nobody waits for it: it is lost
     */
    boolean give(PendingDelivery delivery, List<OutgoingPublish> frames) {
        NodeId taker = delivery.stream().open();
        if (delivery.isAwaited()) {
            enqueue(delivery);
        }
        if (taker != null) {
            place(delivery, taker, frames);
        }
        return taker != null || delivery.isAwaited();
    }

    private static void enqueue(PendingDelivery delivery) {
        DeliveryStream stream = delivery.stream();
        if (stream.rejects(delivery.failsFast())) {
            delivery.done(ReasonCode.IMPLEMENTATION_SPECIFIC_ERROR);
            return;
        }
        stream.add(delivery);
        if (stream.isUnavailable()) {
            delivery.releaseSubscribers();
        }
    }

    /** See {@link PublishDispatcher#age}. */
    void age(long millis, long failoverMillisMax) {
        for (DeliveryStream stream : ways.toShards()) {
            if (stream.age(millis, failoverMillisMax)) {
                LOG.warn(
                        "shard {} has had no leader for {} ms: rejecting connections and messages that need it; restore a quorum of its replicas",
                        stream.shard(),
                        failoverMillisMax);
                rejectBacklog(stream);
            }
        }
    }

    private static void rejectBacklog(DeliveryStream stream) {
        List<PendingDelivery> backlog = stream.unanswered();
        stream.dropFailingFast();
        for (PendingDelivery delivery : backlog) {
            delivery.releaseSubscribers();
            if (delivery.failsFast()) {
                delivery.done(ReasonCode.IMPLEMENTATION_SPECIFIC_ERROR);
            }
        }
    }

    private void place(PendingDelivery delivery, NodeId taker, List<OutgoingPublish> frames) {
        if (taker.equals(peers.self())) {
            giveHere(delivery);
        } else {
            outgoing(frames, taker, delivery.publication()).add(delivery);
        }
    }

    private static OutgoingPublish outgoing(
            List<OutgoingPublish> frames, NodeId to, Publication publication) {
        for (OutgoingPublish each : frames) {
            if (each.target().equals(to)) {
                return each;
            }
        }
        OutgoingPublish added = new OutgoingPublish(to, publication);
        frames.add(added);
        return added;
    }

    private void giveHere(PendingDelivery delivery) {
        ShardMessage shardMessage = delivery.part().shardMessage(delivery.publication(), source);
        delivery.given(HERE);
        Receipt receipt =
                delivery.isAwaited()
                        ? outcome -> loop.execute(() -> answered(delivery, HERE, outcome))
                        : null;
        shards.give(delivery.stream().shard(), shardMessage, receipt);
    }

    void send(OutgoingPublish outgoing) {
        if (!outgoing.isAwaited()) {
            peers.tellOnce(outgoing.target(), outgoing.message(NOWHERE, source));
            return;
        }
        long number = ++lastFrame;
        outgoing.pending().forEach(each -> each.given(number));
        if (peers.tell(outgoing.target(), outgoing.message(number, source))) {
            underWay.put(number, outgoing);
        } else {
            returned(outgoing, number);
        }
    }

    /** The node is not there, or takes no more. */
    private void returned(OutgoingPublish outgoing, long number) {
        for (PendingDelivery delivery : outgoing.pending()) {
            answered(delivery, number, ReasonCode.USE_ANOTHER_SERVER);
        }
    }

    /**
     * Another node has answered a frame.
     *
     * @param elsewhere the parts that it did not take
     */
    void answered(long number, ReasonCode whole, List<Integer> elsewhere) {
        OutgoingPublish outgoing = underWay.remove(number);
        if (outgoing == null) {
            return;
        }
        for (PendingDelivery delivery : outgoing.pending()) {
            boolean here = !elsewhere.contains(delivery.stream().shard());
            answered(delivery, number, here ? whole : ReasonCode.USE_ANOTHER_SERVER);
        }
    }

    /**
     * The node is gone, was started anew, or had taken this one for gone: what is not answered it
     * may have or not, and will not answer.
     */
    void gone(NodeId node) {
        Map<Long, OutgoingPublish> lost = new TreeMap<>(); // in the order of sending
        underWay.forEach(
                (number, outgoing) -> {
                    if (outgoing.target().equals(node)) {
                        lost.put(number, outgoing);
                    }
                });
        underWay.keySet().removeAll(lost.keySet());
        lost.forEach((number, outgoing) -> returned(outgoing, number));
    }

    private void answered(PendingDelivery delivery, long frame, ReasonCode outcome) {
        if (!delivery.isIn(frame)) {
            return; // it was given to another since
        }
        if (outcome == ReasonCode.USE_ANOTHER_SERVER) {
            delivery.back();
            delivery.stream().refuse();
            retryLater();
        } else if (delivery.stream().remove(delivery)) {
            delivery.done(outcome);
        }
    }

    private void leaderChanged(int shard, @Nullable NodeId leader) {
        DeliveryStream stream = ways.toShard(shard);
        boolean wasHere = peers.self().equals(stream.leader());
        if (leader != null && stream.isUnavailable()) {
            LOG.info("shard {} is available again, led by {}", shard, leader);
        }
        stream.leader(leader);
        if (wasHere) { // what the shard's loop has still to refuse comes back first
            stream.hold();
            shards.runAfterQueued(shard, () -> loop.execute(() -> released(stream)));
        } else {
            giveAgain(stream);
        }
    }

    private void released(DeliveryStream stream) {
        stream.release();
        giveAgain(stream);
    }

    /** All that is not answered, from the first on, if there is somebody to take it. */
    private void giveAgain(DeliveryStream stream) {
        for (PendingDelivery delivery : stream.unanswered()) {
            NodeId taker = stream.open();
            if (taker == null) {
                return;
            }
            if (!delivery.isCurrent()) {
                delivery.stream().remove(delivery);
                delivery.done(ReasonCode.USE_ANOTHER_SERVER);
                continue;
            }
            sentAgain.increment();
            List<OutgoingPublish> frames = new ArrayList<>(1);
            place(delivery, taker, frames);
            frames.forEach(this::send);
        }
    }

    /** Some found nobody to take them, though no other leader may be announced. */
    private void retryLater() {
        if (!retryComes) {
            retryComes = true;
            loop.schedule(RETRY_MILLIS, this::retry);
        }
    }

    private void retry() {
        retryComes = false;
        for (DeliveryStream stream : ways.refused()) {
            stream.tryAgain();
            NodeId node = stream.leader();
            if (stream.shard() == Part.TRANSIENTS && node != null && !peers.mayServe(node)) {
                giveUp(stream);
            } else {
                giveAgain(stream);
            }
        }
    }

    /** The node is gone, and its transient sessions with it; shared ones may have other members. */
    private void giveUp(DeliveryStream stream) {
        for (PendingDelivery delivery : stream.unanswered()) {
            delivery.stream().remove(delivery);
            Receipt share = delivery.share();
            if (delivery.purpose() instanceof Purpose.Member(String filter, long _)
                    && share != null
                    && !delivery.mayHaveCome()) {
                PublishReceipt parts = new PublishReceipt(share);
                publisher
                        .get()
                        .redispatch(
                                delivery.publication(), TopicFilter.of(filter), "", parts.share());
                parts.seal();
            } else {
                delivery.done(ReasonCode.SUCCESS);
            }
        }
    }
}
