package io.carillon.shard.queue;

import io.carillon.mqtt.packet.Publish;
import io.carillon.mqtt.packet.QoS;
import io.carillon.mqtt.packet.ReasonCode;
import io.carillon.mqtt.packet.TopicFilter;
import io.carillon.record.PublishSequence;
import io.carillon.record.Queued;
import io.carillon.session.DropRecord;
import io.carillon.session.DurableSession;
import io.carillon.shard.api.Publication;
import io.carillon.shard.api.Receipt;
import io.carillon.shard.api.WorkQueueSpec;
import io.carillon.shard.evict.EvictedSessions;
import io.carillon.shard.evict.LoadedFanOut;
import io.carillon.shard.state.Client;
import io.carillon.shard.state.ClientEffects;
import io.carillon.shard.state.DurableSubscriber;
import io.carillon.shard.state.ShardContext;
import io.carillon.shard.state.SinkQueue;
import io.carillon.shard.store.Journal;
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
    private final SendScheduler scheduler;
    private final DeduplicationTable deduplication;
    private final SinkRefusals sinkRefusals;
    private final EvictedSessions evicted;

    /** What waits for the newest record, if anything that was queued does. */
    private @Nullable Waiting waiting;

    private int publicationsWaiting;

    public QueueWriter(
            ShardContext shard,
            SendScheduler scheduler,
            DeduplicationTable deduplication,
            EvictedSessions evicted) {
        this.evicted = evicted;
        this.shard = shard;
        this.scheduler = scheduler;
        this.deduplication = deduplication;
        this.sinkRefusals = deduplication.sinkRefusals();
        evicted.loadedFanOut().writeWith(this::placeBroadcast);
    }

    /** A receiver with the place of its message. */
    private record Placed(Client client, DurableSession session, long seq) {}

    /** A publisher that waits. */
    private record Told(@Nullable Receipt receipt, ReasonCode outcome) {}

    /** The receivers and publishers that wait for one record. */
    private final class Waiting {
        private final long record;
        private final List<Placed> placed = new ArrayList<>();
        private final List<Told> told = new ArrayList<>();

        Waiting(long record) {
            this.record = record;
        }

        void durable() {
            publicationsWaiting -= told.size();
            for (Placed each : placed) {
                each.session().outbox().committed(each.seq());
                scheduler.wake(each.client());
            }
            told.forEach(each -> done(each.receipt(), each.outcome()));
        }

        void failed() {
            waiting = null; // the next record has the number of one that was refused
            deduplication.forget();
            publicationsWaiting -= told.size();
            told.forEach(each -> done(each.receipt(), shard.journal().failure()));
        }
    }

    /** Queues the publication for those targets and tells the receipt once that is durable. */
    public void enqueue(Publication publication, Targets targets, @Nullable Receipt receipt) {
        if (areOfFormerLeadership(targets)) {
            done(receipt, ReasonCode.USE_ANOTHER_SERVER); // may be this one, after another match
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
            refused(publication, targets);
            done(receipt, shard.journal().failure());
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
        Placing placing = new Placing(publication, targets.size(), receipt);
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

    private void placeBroadcast(Publication publication, Target target) {
        List<Placed> placed = new ArrayList<>(1);
        if (place(publication, target, (DurableSubscriber) target.subscriber(), placed)) {
            shard.metrics().queued.increment();
            waiting().placed.addAll(placed);
        }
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
            tell(receipt, ReasonCode.SUCCESS);
            return;
        }
        if (!hasRoom()) {
            shard.metrics().refused.increment();
            done(receipt, shard.journal().failure());
            return;
        }
        shard.queues().begin(publication.message(), false, false);
        Placing placing = new Placing(publication, lacking.size(), receipt);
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

    /** One publication on its way into the queues. */
    private final class Placing {
        private final Publication publication;
        private final List<Placed> placed;
        private @Nullable Receipt receipt;
        private ReasonCode outcome = ReasonCode.SUCCESS;
        private boolean broadcast;

        /**
         * Null unless it is a broadcast to loaded sessions; else those that are receiving retained
         * messages.
         */
        private @Nullable List<Client> feeding;

        Placing(Publication publication, int receivers, @Nullable Receipt receipt) {
            this.publication = publication;
            this.placed = new ArrayList<>(receivers);
            this.receipt = receipt;
        }

        /** True if it was queued, or a sink's refusal of it is stored. */
        boolean needsRecord() {
            return broadcast
                    || !placed.isEmpty()
                    || (outcome == Receipt.SINK_FULL && publication.sequence() != null);
        }

        /** Leaves a receiver to the fan-out. */
        void defer(Client client) {
            if (feeding == null) {
                feeding = new ArrayList<>();
            }
            if (client.feed != null) {
                feeding.add(client);
            }
        }

        void broadcast(Set<String> filters) {
            if (!filters.isEmpty()) {
                receipt = evicted.broadcast(publication, filters, receipt);
                broadcast = true;
            }
            if (feeding != null) {
                receipt = evicted.loadedFanOut().add(publication, receipt);
                broadcast = true;
            }
        }

        void finish() {
            if (needsRecord()) {
                shard.metrics().queued.add(placed.size());
                await(placed, new Told(receipt, outcome));
            } else {
                tell(receipt, outcome);
            }
            List<Client> urgent = feeding;
            if (urgent != null && !urgent.isEmpty()) {
                // Or a newer retained message could overtake it.
                shard.later(
                        () -> {
                            if (hasRoom()) {
                                evicted.loadedFanOut().catchUp(urgent);
                            }
                        });
            }
        }

        void add(Target target, DurableSubscriber subscriber) {
            SinkQueue sink = subscriber.sink();
            if (WorkQueueSpec.owns(subscriber.session().row())) {
                addJob(subscriber);
            } else if (sink == null) {
                boolean fits = place(publication, target, subscriber, placed);
                outcome = fits || outcome.isError() ? outcome : ReasonCode.QUOTA_EXCEEDED;
            } else if (sink.session.takes(
                    publication.message().topic(), publication.publisherId())) {
                add(sink, subscriber);
            }
        }

        /**
         * A full work queue is an error, because MQTT 3.x would acknowledge an exceeded quota. One
         * that is no longer declared must not stop publishers.
         */
        private void addJob(DurableSubscriber queue) {
            Queued queued = JobWriter.offer(shard, queue, publication);
            if (queued == null) {
                shard.metrics().queueFull.increment();
                drop(queue.client(), publication, publication.qos(), DropRecord.Reason.QUEUE_FULL);
                if (queue.dispatcher != null) {
                    outcome = ReasonCode.IMPLEMENTATION_SPECIFIC_ERROR;
                } else if (!outcome.isError()) {
                    outcome = ReasonCode.QUOTA_EXCEEDED;
                }
            } else {
                placed.add(new Placed(queue.client(), queue.session(), queued.seq()));
            }
        }

        private void add(SinkQueue sink, DurableSubscriber subscriber) {
            Client client = subscriber.client();
            boolean crowded = subscriber.session().outbox().isCrowded();
            sink.refusing &= crowded;
            Queued queued = sink.refusing ? null : SinkWriter.offer(shard, client, publication);
            if (queued != null) {
                placed.add(new Placed(client, subscriber.session(), queued.seq()));
                seen(publication, client);
                if (crowded && receipt != null && SinkWriter.holdsBack(shard, sink)) {
                    receipt = SinkWriter.delayed(shard, sink, receipt);
                }
                return;
            }
            shard.metrics().queueFull.increment();
            drop(client, publication, publication.qos(), DropRecord.Reason.QUEUE_FULL);
            if (receipt != null && SinkWriter.holdsBack(shard, sink)) {
                sink.refusing = true;
                sink.refused++;
                outcome = Receipt.SINK_FULL;
                PublishSequence sequence = publication.sequence();
                if (sequence != null) {
                    sinkRefusals.set(sequence, sink.session, true);
                }
            } else {
                sink.dropped++;
            }
        }
    }

    /** True if it is here by that way, or was and its receiver has it: then the receipt is told. */
    public boolean isKnown(
            Publication publication, @Nullable String sharedFilter, @Nullable Receipt receipt) {
        PublishSequence sequence = publication.sequence();
        if (sequence == null || !deduplication.isKnown(sequence, sharedFilter)) {
            return false;
        }
        shard.metrics().duplicates.increment();
        tell(receipt, ReasonCode.SUCCESS);
        return true;
    }

    /** Stores a publication outside the queues, with the same deduplication and backpressure. */
    public void storeWith(
            Function<Publication, ReasonCode> store,
            Publication publication,
            @Nullable Receipt receipt) {
        if (isKnown(publication, null, receipt)) {
            return;
        }
        if (!hasRoom()) {
            shard.metrics().refused.increment();
            done(receipt, shard.journal().failure());
            return;
        }
        tell(receipt, store.apply(publication));
    }

    /** True unless the disk is nearly full, or too much waits for it. */
    public boolean hasRoom() {
        return shard.journal().takesMore()
                && shard.diskSpace().mayGrow(shard.number())
                && publicationsWaiting < shard.settings().waitingMax();
    }

    /** Why there is no room, for people; null if there is. */
    public @Nullable String obstacle() {
        if (hasRoom()) {
            return null;
        }
        String disk = shard.diskSpace().fullDisk();
        return shard.diskSpace().mayGrow(shard.number()) || disk == null
                ? shard.journal().refusal()
                : disk;
    }

    private void await(List<Placed> placed, Told told) {
        Waiting group = waiting();
        group.placed.addAll(placed);
        group.told.add(told);
        publicationsWaiting++;
    }

    private Waiting waiting() {
        Journal journal = shard.journal();
        Waiting group = waiting;
        if (group == null || group.record != journal.newest()) {
            group = new Waiting(journal.newest());
            waiting = group;
            journal.whenDurable(group::durable, group::failed);
        }
        return group;
    }

    /** Sends or queues for one receiver; false if its queue is full and refuses. */
    private boolean place(
            Publication publication,
            Target target,
            DurableSubscriber subscriber,
            List<Placed> placed) {
        Client client = subscriber.client();
        DurableSession session = subscriber.session();
        QoS qos = publication.qos().min(target.qos()); // [MQTT-3.8.4-8]
        boolean retain = publication.retain() && target.retainAsPublished(); // [MQTT-3.3.1-12]
        ClientEffects effects = new ClientEffects(shard, client);
        if (!qos.acknowledged()) {
            if (subscriber.online() && !session.outbox().holdsQos0()) {
                if (!effects.congested()) {
                    effects.send(
                            new Publish(
                                    publication.message(),
                                    qos,
                                    retain,
                                    false,
                                    0,
                                    target.identifiers(),
                                    0));
                    effects.flush();
                    seen(publication, client);
                } else {
                    shard.metrics().droppedOffline.increment();
                    drop(client, publication, qos, DropRecord.Reason.SLOW_READER);
                    missed(publication, client, session);
                }
                return true;
            }
            // QoS 1 and 2 wait for a client that is not there [MQTT3-3.1.2-5].
            if (!subscriber.online() && !shard.settings().qos0WhileOffline()) {
                shard.metrics().droppedOffline.increment();
                drop(client, publication, qos, DropRecord.Reason.OFFLINE);
                return true;
            }
        }
        TopicFilter shared = target.sharedFilter();
        Queued queued =
                session.outbox()
                        .offer(
                                publication.message(),
                                qos,
                                retain,
                                target.identifiers(),
                                shared == null ? null : shared.text(),
                                effects);
        if (queued == null) {
            shard.metrics().queueFull.increment();
            drop(client, publication, qos, DropRecord.Reason.QUEUE_FULL);
            missed(publication, client, session);
            return false;
        }
        shard.queues().add(session.row().session(), queued);
        placed.add(new Placed(client, session, queued.seq()));
        seen(publication, client);
        return true;
    }

    private void drop(Client client, Publication publication, QoS qos, DropRecord.Reason reason) {
        shard.decided(client, publication.message().topic(), qos, reason);
    }

    private void refused(Publication publication, Targets targets) {
        targets.forEach(
                target -> {
                    if (target.subscriber() instanceof DurableSubscriber subscriber
                            && !subscriber.isEvicted()) {
                        QoS qos = publication.qos().min(target.qos());
                        drop(subscriber.client(), publication, qos, DropRecord.Reason.NOT_STORED);
                    }
                });
    }

    private static void seen(Publication publication, Client client) {
        Client.Feed feed = client.feed;
        if (feed != null && publication.retain()) {
            feed.seen(publication.message().topic());
        }
    }

    private void missed(Publication publication, Client client, DurableSession session) {
        if (publication.retain() && client.isConnected()) {
            RetainedFeed.of(shard, client, session, scheduler)
                    .missed(publication.message().topic());
        }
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
                    public void done(ReasonCode outcome) {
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
            ReasonCode outcome,
            @Nullable Receipt receipt) {
        PublishSequence sequence = publication.sequence();
        if (sequence == null || outcome.isError() || !shard.journal().isOpen()) {
            done(receipt, outcome);
            return;
        }
        shard.queues().add(deduplication.takes(sequence, sharedFilter.text()));
        Runnable told = () -> done(receipt, outcome);
        shard.journal().whenDurable(told, told);
    }

    /** Tells a receipt once everything so far is durable. */
    private void tell(@Nullable Receipt receipt, ReasonCode outcome) {
        shard.journal()
                .whenDurable(
                        () -> done(receipt, outcome),
                        () -> done(receipt, shard.journal().failure()));
    }

    private static void done(@Nullable Receipt receipt, ReasonCode outcome) {
        if (receipt != null) {
            receipt.done(outcome);
        }
    }
}
