package io.carillon.delivery;

import static io.carillon.session.PublishOutcome.NoSubscribers.NO_SUBSCRIBERS;
import static io.carillon.session.PublishOutcome.Stored.STORED;

import io.carillon.backpressure.Cause;
import io.carillon.delivery.partition.PartitionChoice;
import io.carillon.delivery.partition.PartitionOrder;
import io.carillon.delivery.partition.Partitioner;
import io.carillon.metadata.Capability;
import io.carillon.mqtt.packet.Message;
import io.carillon.mqtt.packet.QoS;
import io.carillon.mqtt.packet.SparkplugTopics;
import io.carillon.mqtt.packet.Topic;
import io.carillon.mqtt.packet.TopicFilter;
import io.carillon.record.PublishSequence;
import io.carillon.record.SelectedMember;
import io.carillon.session.PublishOutcome;
import io.carillon.session.PublishOutcome.Invalid;
import io.carillon.shard.api.DelaySettings;
import io.carillon.shard.api.DeliveryLoop;
import io.carillon.shard.api.Provenance;
import io.carillon.shard.api.Publication;
import io.carillon.shard.api.Receipt;
import io.carillon.shard.api.ShardFeatures;
import io.carillon.shard.api.ShardRouter;
import io.carillon.shard.api.SharedSelection;
import io.carillon.shard.api.SharedSettings;
import io.carillon.stream.StreamSpec;
import io.carillon.topic.Addressee;
import io.carillon.topic.LoopTargets;
import io.carillon.topic.Match;
import io.carillon.topic.SharedGroup;
import io.carillon.topic.Target;
import io.carillon.topic.TopicTrie;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Hands a publication to everyone it is for: one call per delivery loop, never one per subscriber.
 * Any thread.
 */
public final class Router implements MessageRouter, ShardRouter {
    private static final LoopTargets[] NO_LOOPS = {};
    private static final SharedGroup[] NO_GROUPS = {};
    private static final int RETAINED_LOCKS = 256;

    private final TopicTrie trie;
    private final DeliveryLoop[] eventLoops;
    private final ShardDelivery shardDelivery;
    private final DelaySettings delays;
    private final boolean sparkplug;
    private final BooleanSupplier certificateAuthors;
    private final Partitioner partitioner;
    private final @Nullable PartitionOrder order;
    private final Provenance provenance;

    private final BooleanSupplier trustsSelections;
    private final LongAdder certificates = new LongAdder();
    private final Object[] retainedLocks =
            Stream.generate(Object::new).limit(RETAINED_LOCKS).toArray();

    /**
     * The router of a node.
     *
     * @param eventLoops the first delivery loops of the trie
     * @param shardDelivery to the subscribers at all other delivery loops
     */
    public Router(
            TopicTrie trie, List<? extends DeliveryLoop> eventLoops, ShardDelivery shardDelivery) {
        this(trie, eventLoops, shardDelivery, ShardFeatures.NONE, null);
    }

    /**
     * @param order null if nothing can gain partitions
     */
    public Router(
            TopicTrie trie,
            List<? extends DeliveryLoop> eventLoops,
            ShardDelivery shardDelivery,
            ShardFeatures features,
            @Nullable PartitionOrder order) {
        this.delays = features.delayed();
        this.sparkplug = features.sparkplug();
        this.certificateAuthors = features.gate(Capability.SPARKPLUG_AUTHORS);
        this.provenance = features.provenance();
        this.partitioner = new Partitioner(features.layouts(), features.streams());
        this.order = order;
        this.trie = trie;
        trie.announceScopesWhen(features.gate(Capability.READ_SCOPES));
        this.trustsSelections = features.gate(Capability.COMPLETE_SHARED_SELECTION);
        this.eventLoops = eventLoops.toArray(DeliveryLoop[]::new);
        this.shardDelivery = shardDelivery;
    }

    /**
     * Routes a publication whose match is known, unless it is retained: all that match get it
     * [MQTT-4.5.0-1] [MQTT3-4.5.0-1].
     *
     * @param receipt told once it is stored, on any thread; null at QoS 0
     * @return the outcome if nothing must be stored: the receipt is not told then. Else null
     */
    @Override
    public @Nullable PublishOutcome publish(
            Publication publication, Match match, @Nullable Receipt receipt) {
        return routeInOrder(publication, match, SharedSelection.NONE, receipt);
    }

    private @Nullable PublishOutcome routeInOrder(
            Publication publication,
            @Nullable Match known,
            SharedSelection selection,
            @Nullable Receipt receipt) {
        PartitionChoice partitions = partitioner.choose(publication, selection);
        if (order == null || !order.appliesTo(partitions, receipt != null)) {
            return route(publication, known, selection, partitions, receipt);
        }
        return order.submit(
                publication,
                selection,
                partitions,
                receipt,
                (message, choice, tracked) -> route(message, known, selection, choice, tracked),
                (message, choice, tracked) -> route(message, null, selection, choice, tracked));
    }

    private @Nullable PublishOutcome route(
            Publication publication,
            @Nullable Match known,
            SharedSelection selection,
            PartitionChoice partitions,
            @Nullable Receipt receipt) {
        Topic topic = publication.message().topic();
        if (delays.appliesTo(topic)) {
            return delay(publication, receipt);
        }
        Publication stamped = provenance.stamp(publication);
        Topic certificate = sparkplug ? SparkplugTopics.certificateOf(topic) : null;
        if (certificate != null) {
            routeBirth(stamped, certificate, selection, partitions, receipt);
            return null;
        }
        return routePlain(stamped, known, selection, partitions, receipt);
    }

    private void routeBirth(
            Publication birth,
            Topic certificate,
            SharedSelection selection,
            PartitionChoice partitions,
            @Nullable Receipt receipt) {
        certificates.increment();
        PublishReceipt both = new PublishReceipt(receipt == null ? _ -> {} : receipt);
        Publication copy = certificateOf(birth, certificate);
        publishRetained(
                copy,
                SharedSelection.NONE,
                partitioner.choose(copy, SharedSelection.NONE),
                both.share());
        PublishOutcome outcome =
                routePlain(
                        birth, null, selection, partitions, receipt == null ? null : both.share());
        if (receipt != null && outcome != null) {
            both.done(outcome);
        }
        both.seal();
    }

    /** It has QoS 1 so that it survives a failover. */
    private Publication certificateOf(Publication birth, Topic topic) {
        Message sent = birth.message();
        PublishSequence sequence = birth.sequence();
        return new Publication(
                provenance.stamp(
                        new Message(
                                topic, sent.payload(), sent.properties(), sent.expiresAtMillis()),
                        birth.publisherId(),
                        birth.principal()),
                QoS.AT_LEAST_ONCE,
                true,
                birth.publisherId(),
                birth.attachment(),
                sequence == null
                        ? null
                        : new PublishSequence(
                                PublishSequence.source(sequence.session(), 0),
                                sequence.number(),
                                sequence.repeat()),
                certificateAuthors.getAsBoolean() ? birth.principal() : null,
                Publication.Source.BROKER);
    }

    /** How many Sparkplug birth certificates were routed. */
    public long certificates() {
        return certificates.sum();
    }

    private @Nullable PublishOutcome routePlain(
            Publication publication,
            @Nullable Match known,
            SharedSelection selection,
            PartitionChoice partitions,
            @Nullable Receipt receipt) {
        Topic topic = publication.message().topic();
        // No other is retained [MQTT-3.3.1-8] [MQTT3-3.3.1-12].
        return publication.retain()
                ? publishRetained(publication, selection, partitions, receipt)
                : deliver(
                        publication,
                        known == null ? trie.match(topic) : known,
                        selection,
                        partitions,
                        receipt);
    }

    private @Nullable PublishOutcome delay(Publication publication, @Nullable Receipt receipt) {
        String invalid = delays.rejection(publication.message().topic());
        if (invalid != null) {
            return new Invalid(invalid);
        }
        shardDelivery.delay(publication, receipt);
        return null;
    }

    /**
     * Matched once the shard has it: who subscribes meanwhile is among the matching, or finds it
     * retained.
     */
    private @Nullable PublishOutcome publishRetained(
            Publication publication,
            SharedSelection selection,
            PartitionChoice partitions,
            @Nullable Receipt receipt) {
        PublishReceipt whole = receipt == null ? null : new PublishReceipt(receipt);
        Receipt share = whole == null ? null : whole.share();
        Topic topic = publication.message().topic();
        PublishOutcome outcome;
        // The store and all subscribers must get concurrent writes in the same order. Both calls
        // only enqueue.
        synchronized (retainedLocks[Math.floorMod(topic.name().hashCode(), RETAINED_LOCKS)]) {
            retain(publication, whole);
            outcome = deliver(publication, trie.match(topic), selection, partitions, share);
        }
        if (whole != null) {
            if (outcome != null) {
                whole.done(STORED);
            }
            whole.seal();
        }
        return null;
    }

    private void retain(Publication publication, @Nullable PublishReceipt whole) {
        shardDelivery.retain(publication, whole);
        trie.retainedInFlight(publication.message().topic());
    }

    @Override
    public CompletableFuture<Boolean> hasSubscriber(Topic topic, Match match) {
        if (match.hasKnownSubscriber()) {
            return CompletableFuture.completedFuture(true);
        }
        List<CompletableFuture<Boolean>> asked = new ArrayList<>();
        for (LoopTargets each : match.deliveryLoops()) {
            each.targets()
                    .forEach(
                            target ->
                                    asked.add(
                                            shardDelivery.isSubscribed(
                                                    (Addressee) target.subscriber(), topic)));
        }
        return asked.stream()
                .reduce(
                        CompletableFuture.completedFuture(false),
                        (one, other) -> one.thenCombine(other, Boolean::logicalOr));
    }

    private @Nullable PublishOutcome deliver(
            Publication publication,
            Match match,
            SharedSelection selection,
            PartitionChoice partitions,
            @Nullable Receipt receipt) {
        LoopTargets[] deliveryLoops = match.deliveryLoops();
        boolean further = false;
        for (LoopTargets each : deliveryLoops) {
            if (each.deliveryLoop() < eventLoops.length) {
                eventLoops[each.deliveryLoop()].deliver(publication, each.targets(), null);
            } else {
                further = true;
            }
        }
        List<Target> members =
                match.groups().length == 0 ? List.of() : pick(publication, match, selection);
        List<SharedSelection.One> chosen =
                selection.isEmpty() ? List.of() : deliverToChosen(publication, selection);
        List<StreamSpec> streams = partitions.streams();
        if (further || !members.isEmpty() || !chosen.isEmpty() || !streams.isEmpty()) {
            deliver(
                    partitions.address(publication),
                    deliveryLoops,
                    members,
                    chosen,
                    streams,
                    match.hasKnownSubscriber() || !selection.isEmpty(),
                    receipt);
            return null;
        }
        return match.isEmpty() && selection.isEmpty() ? NO_SUBSCRIBERS : STORED;
    }

    @Override
    public void publish(Publication publication, Receipt receipt) {
        publish(publication, SharedSelection.NONE, receipt);
    }

    @Override
    public void publish(Publication publication, SharedSelection selection, Receipt receipt) {
        PublishOutcome outcome = routeInOrder(publication, null, selection, receipt);
        if (outcome != null) {
            receipt.done(outcome);
        }
    }

    @Override
    public SharedSelection choose(Topic topic) {
        SharedGroup[] groups = trie.hasGroups() ? trie.match(topic).groups() : NO_GROUPS;
        if (groups.length == 0) {
            return partitioner.pin(topic, SharedSelection.EMPTY);
        }
        List<SharedSelection.One> each = new ArrayList<>(groups.length);
        for (SharedGroup group : groups) {
            Target member = group.pickFor(topic);
            if (member != null) {
                each.add(one(group.filter(), member));
            }
        }
        return partitioner.pin(topic, new SharedSelection(each, true));
    }

    @Override
    public @Nullable Cause congestion() {
        return order != null && order.isCongested() ? Cause.PEERS : null;
    }

    @Override
    public boolean isRepartitioning(Topic topic) {
        return order != null && order.isRepartitioning(topic);
    }

    @Override
    public @Nullable PublishOutcome obstacle(Topic topic, boolean retain) {
        return shardDelivery.obstacle(trie, topic, retain);
    }

    @Override
    public void retry(Publication publication, SharedSelection selection, Receipt receipt) {
        if (delays.appliesTo(publication.message().topic())) {
            publish(publication, receipt);
            return;
        }
        PartitionChoice partitions = partitioner.choose(publication, selection);
        PartitionOrder.Route again =
                (message, choice, tracked) -> {
                    retryStamped(
                            provenance.stamp(message),
                            selection,
                            choice,
                            Objects.requireNonNull(tracked));
                    return null;
                };
        PublishOutcome outcome =
                order == null
                        ? again.run(publication, partitions, receipt)
                        : order.submit(publication, selection, partitions, receipt, again, again);
        if (outcome != null) {
            receipt.done(outcome);
        }
    }

    private void retryStamped(
            Publication publication,
            SharedSelection selection,
            PartitionChoice partitions,
            Receipt receipt) {
        Topic topic = publication.message().topic();
        PublishReceipt whole = new PublishReceipt(receipt);
        Topic certificate = sparkplug ? SparkplugTopics.certificateOf(topic) : null;
        if (certificate != null) {
            Publication copy = certificateOf(publication, certificate);
            retryStamped(
                    copy,
                    SharedSelection.NONE,
                    partitioner.choose(copy, SharedSelection.NONE),
                    whole.share());
        }
        if (publication.retain()) {
            retain(publication, whole);
        }
        whole.matched();
        LoopTargets[] shards =
                Arrays.stream(trie.match(topic).deliveryLoops())
                        .filter(each -> shardDelivery.isShard(each.deliveryLoop()))
                        .toArray(LoopTargets[]::new);
        shardDelivery.deliver(
                partitions.address(publication),
                shards,
                List.of(),
                selection.inShards().each(),
                partitions.streams(),
                whole);
        whole.seal();
    }

    @Override
    public SharedSelection choose(TopicFilter sharedFilter, Topic topic) {
        Target member =
                trie.hasTaker(sharedFilter, topic) ? trie.pickFor(sharedFilter, topic) : null;
        return member == null
                ? SharedSelection.NONE
                : new SharedSelection(List.of(one(sharedFilter, member)), true);
    }

    private SharedSelection.One one(TopicFilter sharedFilter, Target member) {
        SelectedMember selected = shardDelivery.locate(sharedFilter.text(), member.subscriber());
        return new SharedSelection.One(selected, member);
    }

    @Override
    public void give(Publication publication, SharedSelection selection, Receipt receipt) {
        Target member = selection.each().getFirst().target();
        if (member != null && !member.subscriber().acceptsHandover()) {
            receipt.done(SharedSettings.NO_ROOM);
            return;
        }
        List<SharedSelection.One> chosen = deliverToChosen(publication, selection);
        if (chosen.isEmpty()) {
            receipt.done(STORED);
        } else {
            deliver(publication, NO_LOOPS, List.of(), chosen, List.of(), true, receipt);
        }
    }

    @Override
    public void redispatch(
            Publication publication,
            TopicFilter sharedFilter,
            String leavingClientId,
            Receipt receipt) {
        Target member = trie.pickFor(sharedFilter, publication.message().topic());
        if (member == null) {
            receipt.done(NO_SUBSCRIBERS);
        } else if (publication.sequence() == null
                && member.subscriber().acceptsHandover()
                && deliverAtEventLoop(publication.from(Publication.Source.HANDOVER), member)) {
            receipt.done(STORED);
        } else if (publication.qos().acknowledged()) {
            shardDelivery.hold(publication.returned(), sharedFilter.text(), receipt);
        } else if (deliverAtEventLoop(publication, member)) {
            receipt.done(STORED);
        } else {
            deliver(publication, NO_LOOPS, List.of(member), List.of(), List.of(), true, receipt);
        }
    }

    /**
     * Gives it to one member of each group of which none is chosen; returns those that are not at
     * an event loop.
     */
    private List<Target> pick(Publication publication, Match match, SharedSelection selection) {
        List<Target> further = List.of();
        // A leader of an earlier release may have stored an incomplete choice.
        if (selection.complete() && trustsSelections.getAsBoolean()) {
            return further;
        }
        for (SharedGroup group : match.groups()) {
            if (!selection.isEmpty() && selection.has(group.filter().text())) {
                continue;
            }
            Target member = group.pickFor(publication.message().topic());
            if (member != null && !deliverAtEventLoop(publication, member)) {
                if (further.isEmpty()) {
                    further = new ArrayList<>(match.groups().length);
                }
                further.add(member);
            }
        }
        return further;
    }

    /** Gives it to those chosen who are at an event loop; returns the others. */
    private List<SharedSelection.One> deliverToChosen(
            Publication publication, SharedSelection selection) {
        List<SharedSelection.One> further = new ArrayList<>(selection.each().size());
        for (SharedSelection.One one : selection.each()) {
            Target member = one.target();
            if (member == null
                    ? !(one.selected() instanceof SelectedMember.AmongPartitions)
                    : !deliverAtEventLoop(publication, member)) {
                further.add(one);
            }
        }
        return further;
    }

    /** True if the member is at an event loop, and has it now. */
    private boolean deliverAtEventLoop(Publication publication, Target member) {
        int deliveryLoop = member.subscriber().deliveryLoop();
        if (deliveryLoop >= eventLoops.length) {
            return false;
        }
        eventLoops[deliveryLoop].deliver(publication, member.alone(), null);
        return true;
    }

    private void deliver(
            Publication publication,
            LoopTargets[] deliveryLoops,
            List<Target> members,
            List<SharedSelection.One> chosen,
            List<StreamSpec> streams,
            boolean matched,
            @Nullable Receipt receipt) {
        PublishReceipt whole = receipt == null ? null : new PublishReceipt(receipt);
        shardDelivery.deliver(publication, deliveryLoops, members, chosen, streams, whole);
        if (whole != null) {
            if (matched) {
                whole.matched();
            }
            whole.seal();
        }
    }
}
