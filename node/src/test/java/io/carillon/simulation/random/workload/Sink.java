package io.carillon.simulation.random.workload;

import io.carillon.mqtt.packet.QoS;
import io.carillon.mqtt.packet.Subscription;
import io.carillon.mqtt.packet.SubscriptionOptions;
import io.carillon.mqtt.packet.TopicFilter;
import io.carillon.record.Queued;
import io.carillon.shard.Shards;
import io.carillon.shard.SinkQueues;
import io.carillon.shard.api.PartitionLayout;
import io.carillon.shard.api.SinkSession;
import io.carillon.simulation.random.check.Baseline;
import io.carillon.simulation.random.check.DeliveryCheck;
import io.carillon.simulation.random.check.QueueModel;
import io.carillon.simulation.random.history.Delivery;
import io.carillon.simulation.random.history.Findings;
import io.carillon.simulation.random.history.Inbox;
import io.carillon.simulation.random.history.Published;
import io.carillon.simulation.random.history.RunContext;
import io.carillon.simulation.random.plan.Feature;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;

/**
 * A sink's real queues. This class stands in for its writer thread, and for a target with outages.
 */
public final class Sink implements Workload {
    private static final long TIMEOUT_MILLIS = 5_000;

    private final RunContext run;
    private final Filters filters;
    private final Source source;
    private final Growth growth;
    private final List<Pump> pumps = new ArrayList<>();
    private final QueueModel queue;
    private final Inbox target = new Inbox();

    private long downUntil;

    public Sink(RunContext run) {
        this.run = run;
        filters = Filters.draw(run.plan, "sink");
        source = Source.draw(run, "archived", filters);
        run.settings.set("sinks.archive.topics", String.join(",", source.filters().each()));
        run.settings.set("sinks.archive.http.url", "http://127.0.0.1:1/unused");
        int capacity = run.settings.draw("sinks.archive.queue.maxMessages", 10, 40, 100_000);
        boolean slows =
                run.settings.draw("sinks.archive.whenFull", "slow", "slow", "drop").equals("slow");
        queue =
                slows || source.isStream()
                        ? QueueModel.LOSSLESS
                        : new QueueModel(capacity, Long.MAX_VALUE, false, false);
        int parallel =
                run.plan.has(Feature.PARTITIONS)
                        ? run.settings.draw("sinks.archive.parallel", 1, 2)
                        : 1;
        growth = new Growth(run, "$sink/archive", parallel);
        for (int i = 0; i < growth.partitionsMax(); i++) {
            pumps.add(
                    new Pump(
                            new SinkSession(
                                    "archive",
                                    i,
                                    parallel,
                                    "0123456789abcde" + i,
                                    slows,
                                    false,
                                    0,
                                    0,
                                    i >= parallel)));
        }
        run.limitedFilters.addAll(filters.each());
    }

    @Override
    public void prepare() {
        for (Pump pump : pumps.subList(0, growth.base())) {
            run.await(() -> run.onLeader(pump.session.clientId(), pump::step));
        }
        run.every(300, () -> pumps.forEach(Pump::poll));
    }

    /** Forwards one queue. */
    private final class Pump {
        private final SinkSession session;
        private final List<Delivery> unconfirmed = new ArrayList<>();
        private CompletableFuture<?> batch = CompletableFuture.completedFuture(null);
        private long batchAt;
        private long position = -1;
        private boolean enrolled;

        Pump(SinkSession session) {
            this.session = session;
        }

        void poll() {
            if (run.now() >= downUntil
                    && (batch.isDone() || run.now() > batchAt + TIMEOUT_MILLIS)) {
                batchAt = run.now();
                batch = run.onLeader(session.clientId(), this::step);
            }
        }

        CompletableFuture<Void> step(Shards shards) {
            SinkQueues queues = new SinkQueues(shards);
            PartitionLayout layout = growth.layout(shards);
            if (!enrolled && session.index() < layout.target()) {
                return enrol(queues).thenRun(() -> enrolled = true);
            }
            return !queues.isWaiting(session)
                    ? forward(queues)
                    : CompletableFuture.completedFuture(null);
        }

        private CompletableFuture<SinkSession> enrol(SinkQueues queues) {
            SubscriptionOptions options =
                    new SubscriptionOptions(
                            QoS.EXACTLY_ONCE,
                            false,
                            true,
                            SubscriptionOptions.RetainHandling.NEVER);
            return queues.enrol(
                    session,
                    source.filters().each().stream()
                            .map(each -> new Subscription(TopicFilter.of(each), options, 0))
                            .toList());
        }

        private CompletableFuture<Void> forward(SinkQueues queues) {
            return queues.read(session, 0, 50, 1 << 20)
                    .thenApply(entries -> queues.isWaiting(session) ? List.<Queued>of() : entries)
                    .thenCompose(
                            entries -> {
                                entries.forEach(this::write);
                                return entries.isEmpty()
                                        ? CompletableFuture.completedFuture(true)
                                        : queues.passedOn(session, entries);
                            })
                    .thenRun(
                            () -> {
                                unconfirmed.forEach(delivery -> delivery.finishedAt = run.now());
                                unconfirmed.clear();
                            });
        }

        /** Like PostgreSQL and Kafka, the target stores its position with the messages. */
        private void write(Queued entry) {
            Published message = run.identify(entry.message());
            if (entry.seq() > position && message != null) {
                position = entry.seq();
                run.trace.add(
                        "the sink writes", message, "at position", position, "of", session.index());
                unconfirmed.add(new Delivery(message, message.qos, false, 0, run.now()));
                target.add(unconfirmed.getLast());
            }
        }
    }

    @Override
    public void start() {
        if (!source.isStream()) {
            growth.start();
        }
        run.repeat(10_000, () -> downUntil = run.now() + run.world.upTo(8_000));
    }

    @Override
    public Baseline.Queues queues() {
        return new Baseline.Queues(growth.partitions(), source.filters().each().size());
    }

    @Override
    public void check(Findings findings) {
        Predicate<Published> matches = filters::matches;
        DeliveryCheck check = new DeliveryCheck(run, findings, "the sink", target);
        check.onlyRequested(matches);
        check.noDuplicates(true);
        check.inOrder(
                message ->
                        message.transmissions == 1
                                || !queue.mayHaveBeenFull(run, message, target, matches));
        check.noLoss(matches.and(message -> !mayHaveExpiredInStream(message)), queue, matches);
    }

    /**
     * A stream's partitions are read independently, so only its own topic shows that it was passed.
     */
    private boolean mayHaveExpiredInStream(Published message) {
        return source.isStream()
                && message.expirySeconds > 0
                && target.all().stream()
                        .noneMatch(
                                later ->
                                        later.message.topic.equals(message.topic)
                                                && later.message.sentAt > message.routedBy()
                                                && later.at < message.earliestExpiry());
    }
}
