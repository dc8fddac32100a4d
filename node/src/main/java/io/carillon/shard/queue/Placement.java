package io.carillon.shard.queue;

import static io.carillon.session.PublishOutcome.Stored.STORED;

import io.carillon.mqtt.packet.Publish;
import io.carillon.mqtt.packet.QoS;
import io.carillon.mqtt.packet.TopicFilter;
import io.carillon.record.PublishSequence;
import io.carillon.record.Queued;
import io.carillon.session.DropRecord;
import io.carillon.session.DurableSession;
import io.carillon.session.PublishOutcome;
import io.carillon.session.PublishOutcome.Dropped;
import io.carillon.session.PublishOutcome.Reason;
import io.carillon.shard.api.Publication;
import io.carillon.shard.api.Receipt;
import io.carillon.shard.api.WorkQueueSpec;
import io.carillon.shard.evict.EvictedSessions;
import io.carillon.shard.queue.PendingCommits.Placed;
import io.carillon.shard.state.Client;
import io.carillon.shard.state.ClientEffects;
import io.carillon.shard.state.DurableSubscriber;
import io.carillon.shard.state.ShardContext;
import io.carillon.shard.state.SinkQueue;
import io.carillon.topic.Target;
import io.carillon.topic.Targets;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Adds a publication to each receiver's queue, or applies that queue's policy when it is full. */
final class Placement {
    private final ShardContext shard;
    private final SendScheduler scheduler;
    private final PendingCommits commits;
    private final SinkRefusals sinkRefusals;
    private final EvictedSessions evicted;

    Placement(
            ShardContext shard,
            SendScheduler scheduler,
            PendingCommits commits,
            SinkRefusals sinkRefusals,
            EvictedSessions evicted) {
        this.shard = shard;
        this.scheduler = scheduler;
        this.commits = commits;
        this.sinkRefusals = sinkRefusals;
        this.evicted = evicted;
    }

    Placing begin(Publication publication, int receivers, @Nullable Receipt receipt) {
        return new Placing(publication, receivers, receipt);
    }

    void placeBroadcast(Publication publication, Target target) {
        List<Placed> placed = new ArrayList<>(1);
        if (place(publication, target, (DurableSubscriber) target.subscriber(), placed)) {
            shard.metrics().queued.increment();
            commits.await(placed);
        }
    }

    /** One publication on its way into the queues. */
    final class Placing {
        private final Publication publication;
        private final List<Placed> placed;
        private @Nullable Receipt receipt;
        private PublishOutcome outcome = STORED;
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
                    || (outcome.isRecorded(false) && publication.sequence() != null);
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
                commits.await(placed, receipt, outcome);
            } else {
                commits.tell(receipt, outcome);
            }
            List<Client> urgent = feeding;
            if (urgent != null && !urgent.isEmpty()) {
                // Or a newer retained message could overtake it.
                shard.later(
                        () -> {
                            if (commits.hasRoom()) {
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
                outcome = fits ? outcome : outcome.worst(new Dropped("a queue is full"));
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
                if (queue.dispatcher != null
                        || !shard.settings().features().workQueues().isComplete()) {
                    outcome = Reason.WORK_QUEUE_FULL.because("a work queue is full");
                } else if (outcome.isSuccess()) {
                    outcome = new Dropped("a work queue is full");
                }
            } else {
                placed.add(new Placed(queue.client(), queue.session(), queued.seq()));
            }
        }

        void add(SinkQueue sink, DurableSubscriber subscriber) {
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
                outcome = outcome.worst(Reason.SINK_FULL.because("the queue of a sink is full"));
                PublishSequence sequence = publication.sequence();
                if (sequence != null) {
                    sinkRefusals.set(sequence, sink.session, true);
                }
            } else {
                sink.dropped++;
            }
        }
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

    void refused(Publication publication, Targets targets) {
        targets.forEach(
                target -> {
                    if (target.subscriber() instanceof DurableSubscriber subscriber
                            && !subscriber.isEvicted()) {
                        QoS qos = publication.qos().min(target.qos());
                        drop(subscriber.client(), publication, qos, DropRecord.Reason.NOT_STORED);
                    }
                });
    }

    private void seen(Publication publication, Client client) {
        Client.Feed feed =
                publication.retain() ? RetainedFeed.pending(shard, client, scheduler) : null;
        if (feed != null) {
            feed.seen(publication.message().topic());
        }
    }

    private void missed(Publication publication, Client client, DurableSession session) {
        if (publication.retain() && client.isConnected()) {
            RetainedFeed.of(shard, client, session, scheduler)
                    .missed(publication.message().topic());
        }
    }
}
