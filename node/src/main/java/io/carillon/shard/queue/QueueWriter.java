package io.carillon.shard.queue;

import static io.carillon.session.PublishOutcome.NotLeader.NOT_LEADER;
import static io.carillon.session.PublishOutcome.Stored.STORED;
import static io.carillon.shard.queue.PendingCommits.done;

import io.carillon.mqtt.packet.TopicFilter;
import io.carillon.record.PublishSequence;
import io.carillon.session.PublishOutcome;
import io.carillon.shard.api.Publication;
import io.carillon.shard.api.Receipt;
import io.carillon.shard.evict.EvictedSessions;
import io.carillon.shard.evict.LoadedFanOut;
import io.carillon.shard.state.DurableSubscriber;
import io.carillon.shard.state.ShardContext;
import io.carillon.shard.state.SinkQueue;
import io.carillon.topic.Match;
import io.carillon.topic.Target;
import io.carillon.topic.Targets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Puts publications into the queues of durable sessions: one record for all of a turn. */
public final class QueueWriter {
    private final ShardContext shard;
    private final PendingCommits commits;
    private final Placement placement;
    private final DeduplicationTable deduplication;
    private final SinkRefusals sinkRefusals;
    private final EvictedSessions evicted;

    public QueueWriter(
            ShardContext shard,
            SendScheduler scheduler,
            DeduplicationTable deduplication,
            EvictedSessions evicted) {
        this.evicted = evicted;
        this.shard = shard;
        this.commits = new PendingCommits(shard, scheduler, deduplication);
        this.placement =
                new Placement(shard, scheduler, commits, deduplication.sinkRefusals(), evicted);
        this.deduplication = deduplication;
        this.sinkRefusals = deduplication.sinkRefusals();
        evicted.loadedFanOut().writeWith(placement::placeBroadcast);
    }

    /** Queues the publication for those targets and tells the receipt once that is durable. */
    public void enqueue(Publication publication, Targets targets, @Nullable Receipt receipt) {
        if (areOfFormerLeadership(targets)) {
            done(receipt, NOT_LEADER); // may be this one, after another match
            return;
        }
        Target member = sharedMember(targets);
        PublishSequence sequence = publication.sequence();
        sinkRefusals.prepare();
        if (sequence != null && deduplication.isKnown(sequence, sharedFilter(member))) {
            repeat(publication, sequence, targets, receipt);
            return;
        }
        if (member != null && isGone(member)) {
            TopicFilter filter = Objects.requireNonNull(member.sharedFilter());
            redispatch(publication, filter, member.subscriber().clientId(), receipt);
            return;
        }
        if (!hasRoom()) {
            shard.metrics().refused.increment();
            placement.refused(publication, targets);
            done(receipt, rejection());
            return;
        }
        if (evicted.areAmong(targets)) {
            Set<String> broadcast = evicted.loadSubscribers(publication);
            Match loaded = shard.trie().matchLoaded(publication.message().topic());
            write(publication, loaded.targets(shard.deliveryLoop()), broadcast, receipt);
        } else {
            write(publication, targets, Set.of(), receipt);
        }
    }

    /** Writes the entries, and a broadcast for the evicted sessions with these filters, if any. */
    private void write(
            Publication publication,
            Targets targets,
            Set<String> broadcast,
            @Nullable Receipt receipt) {
        PublishSequence sequence = publication.sequence();
        boolean sliced = evicted.loadedFanOut().prepare(publication, targets);
        boolean atOnce = sequence != null && shard.settings().queue().dropOldest();
        shard.queues().begin(publication.message(), targets.size() > 1, atOnce);
        Placement.Placing placing = placement.begin(publication, targets.size(), receipt);
        for (Target[] chunk : targets.chunks()) {
            for (Target candidate : chunk) {
                Target target = candidate.forPublisher(publication.publisherId());
                if (target != null
                        && target.subscriber() instanceof DurableSubscriber subscriber
                        && !subscriber.session().ended()) {
                    if (sliced && LoadedFanOut.serves(target)) {
                        placing.defer(subscriber.client());
                    } else {
                        placing.add(target, subscriber);
                    }
                }
            }
        }
        placing.broadcast(broadcast);
        if (sequence != null && placing.needsRecord()) {
            shard.queues().add(deduplication.takes(sequence, sharedFilter(sharedMember(targets))));
        }
        placing.finish();
    }

    /** The shard has seen this publication: only sinks that refused it get it now. */
    private void repeat(
            Publication publication,
            PublishSequence sequence,
            Targets targets,
            @Nullable Receipt receipt) {
        List<DurableSubscriber> lacking = new ArrayList<>(0);
        targets.forEach(
                target -> {
                    if (target.subscriber() instanceof DurableSubscriber subscriber
                            && hasRefused(subscriber, sequence)) {
                        lacking.add(subscriber);
                    }
                });
        if (lacking.isEmpty()) {
            shard.metrics().duplicates.increment();
            commits.tell(receipt, STORED);
            return;
        }
        if (!hasRoom()) {
            shard.metrics().refused.increment();
            done(receipt, rejection());
            return;
        }
        shard.queues().begin(publication.message(), false, false);
        Placement.Placing placing = placement.begin(publication, lacking.size(), receipt);
        for (DurableSubscriber subscriber : lacking) {
            SinkQueue sink = Objects.requireNonNull(subscriber.sink());
            sinkRefusals.set(sequence, sink.session, false);
            placing.add(sink, subscriber);
        }
        placing.finish();
    }

    private boolean hasRefused(DurableSubscriber subscriber, PublishSequence sequence) {
        SinkQueue sink = subscriber.sink();
        return sink != null
                && !subscriber.session().ended()
                && sinkRefusals.contains(sequence, sink.session);
    }

    /** True if it is here by that way, or was and its receiver has it: then the receipt is told. */
    public boolean isKnown(
            Publication publication, @Nullable String sharedFilter, @Nullable Receipt receipt) {
        PublishSequence sequence = publication.sequence();
        if (sequence == null || !deduplication.isKnown(sequence, sharedFilter)) {
            return false;
        }
        shard.metrics().duplicates.increment();
        commits.tell(receipt, STORED);
        return true;
    }

    /** Stores a publication outside the queues, with the same deduplication and backpressure. */
    public void storeWith(
            Function<Publication, PublishOutcome> store,
            Publication publication,
            @Nullable Receipt receipt) {
        if (isKnown(publication, null, receipt)) {
            return;
        }
        if (!hasRoom()) {
            shard.metrics().refused.increment();
            done(receipt, rejection());
            return;
        }
        commits.tell(receipt, store.apply(publication));
    }

    /** True unless the disk is nearly full, or too much waits for it. */
    public boolean hasRoom() {
        return commits.hasRoom();
    }

    /** Why there is no room, for people; null if there is. */
    public @Nullable String obstacle() {
        return hasRoom()
                ? null
                : Objects.requireNonNullElse(rejection().cause(), shard.journal().refusal());
    }

    private PublishOutcome rejection() {
        PublishOutcome disk = shard.diskSpace().rejection(shard.number());
        return disk == null || !shard.journal().isOpen() ? shard.journal().failure() : disk;
    }

    /** The one target of a message that came by a shared subscription, or null. */
    private static @Nullable Target sharedMember(Targets targets) {
        if (targets.size() == 1) {
            for (Target[] chunk : targets.chunks()) {
                for (Target target : chunk) {
                    return target.sharedFilter() == null ? null : target;
                }
            }
        }
        return null;
    }

    /** True if these were found before this node led the shard anew: all of them, then. */
    private static boolean areOfFormerLeadership(Targets targets) {
        for (Target[] chunk : targets.chunks()) {
            for (Target target : chunk) {
                if (target.subscriber() instanceof DurableSubscriber subscriber) {
                    return subscriber.hasLeft();
                }
            }
        }
        return false;
    }

    private static @Nullable String sharedFilter(@Nullable Target member) {
        TopicFilter filter = member == null ? null : member.sharedFilter();
        return filter == null ? null : filter.text();
    }

    private static boolean isGone(Target member) {
        return member.subscriber() instanceof DurableSubscriber subscriber
                && (subscriber.session().ended() || subscriber.isEvicted());
    }

    /**
     * Nobody here is a member any more: another one gets it. It is known here once that one has it,
     * since it may come again when a member is back.
     */
    public void redispatch(
            Publication publication,
            TopicFilter sharedFilter,
            String leavingClientId,
            @Nullable Receipt receipt) {
        Receipt handedOn =
                new Receipt() {
                    @Override
                    public void done(PublishOutcome outcome) {
                        shard.loop()
                                .execute(
                                        () ->
                                                handedOn(
                                                        publication,
                                                        sharedFilter,
                                                        outcome,
                                                        receipt));
                    }

                    @Override
                    public boolean isCurrent() {
                        return receipt == null || receipt.isCurrent();
                    }
                };
        shard.publisher().get().redispatch(publication, sharedFilter, leavingClientId, handedOn);
    }

    private void handedOn(
            Publication publication,
            TopicFilter sharedFilter,
            PublishOutcome outcome,
            @Nullable Receipt receipt) {
        PublishSequence sequence = publication.sequence();
        if (sequence == null || !outcome.isSuccess() || !shard.journal().isOpen()) {
            done(receipt, outcome);
            return;
        }
        shard.queues().add(deduplication.takes(sequence, sharedFilter.text()));
        Runnable told = () -> done(receipt, outcome);
        shard.journal().whenDurable(told, told);
    }
}
