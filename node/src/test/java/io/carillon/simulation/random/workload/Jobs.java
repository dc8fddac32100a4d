package io.carillon.simulation.random.workload;

import static io.carillon.simulation.random.history.Timeline.NEVER;

import io.carillon.mqtt.packet.Puback;
import io.carillon.mqtt.packet.Publish;
import io.carillon.mqtt.packet.QoS;
import io.carillon.mqtt.packet.ReasonCode;
import io.carillon.mqtt.packet.UserProperties;
import io.carillon.shard.DeadLetterQueues;
import io.carillon.shard.Shards;
import io.carillon.simulation.random.check.Baseline;
import io.carillon.simulation.random.check.ConnectionCheck;
import io.carillon.simulation.random.check.DeliveryCheck;
import io.carillon.simulation.random.check.QueueModel;
import io.carillon.simulation.random.client.Client;
import io.carillon.simulation.random.client.Clients;
import io.carillon.simulation.random.client.Connection;
import io.carillon.simulation.random.history.Check;
import io.carillon.simulation.random.history.Delivery;
import io.carillon.simulation.random.history.Findings;
import io.carillon.simulation.random.history.Inbox;
import io.carillon.simulation.random.history.Published;
import io.carillon.simulation.random.history.RareState;
import io.carillon.simulation.random.history.RunContext;
import io.carillon.simulation.random.history.Timeline;
import io.carillon.simulation.random.plan.Fault;
import io.carillon.simulation.random.plan.Feature;
import io.carillon.simulation.random.plan.Settings;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A work queue with workers that crash, reject and postpone: each job is finished or a dead letter.
 */
public final class Jobs implements Workload {
    private static final String QUEUE = "$queue/jobs";

    private final RunContext run;
    private final Filters filters;
    private final Source source;
    private final int deliveriesMax;
    private final QueueModel queue;
    private final List<Client> workers = new ArrayList<>();
    private final Inbox finished = new Inbox();
    private final Map<Integer, Connection> finishedBy = new HashMap<>();
    private final Set<Integer> failed = new HashSet<>();
    private final Inbox started = new Inbox();
    private final Set<Published> deadLetters = new HashSet<>();
    private final Growth growth;
    private final List<String> partitions;
    private final boolean sticky;
    private List<Integer> leaders = List.of();
    private long ledSince;

    public Jobs(RunContext run, Clients clients) {
        this.run = run;
        Settings settings = run.settings;
        String keys = "workQueues.jobs.";
        filters = Filters.draw(run.plan, "jobs");
        source = Source.draw(run, "jobs", filters);
        source.filters().set(settings, keys);
        sticky =
                settings.draw(
                                keys + "strategy",
                                "round-robin",
                                "least-loaded",
                                "sticky-topic",
                                "sticky-publisher")
                        .startsWith("sticky");
        if (run.plan.has(Feature.PARTITIONS)) {
            settings.draw(keys + "partitions", 1, 2, 3);
        }
        growth = new Growth(run, QUEUE, 1);
        partitions =
                IntStream.range(0, growth.partitionsMax())
                        .mapToObj(index -> index == 0 ? QUEUE : QUEUE + "/+" + index)
                        .toList();
        settings.draw(keys + "maxInflight", 1, 4, 64);
        settings.set(keys + "ackTimeout", "5s");
        settings.sometimes(keys + "retryDelay", "200ms");
        deliveriesMax = settings.draw(keys + "maxDeliveries", 2, 5);
        int capacity = settings.draw(keys + "maxMessages", 10, 40, 1_000_000);
        boolean drops = settings.draw(keys + "whenFull", "reject", "slow", "drop").equals("drop");
        queue =
                drops
                        ? new QueueModel(capacity, Long.MAX_VALUE, false, false, !sticky)
                        : QueueModel.LOSSLESS;
        run.limitedFilters.addAll(filters.each());
        for (int i = run.plan.between("workers", 1, 3); i > 0; i--) {
            Client worker =
                    clients.clean("worker" + i)
                            .subscribe(
                                    "$share/jobs/" + source.filters().covering(),
                                    QoS.AT_LEAST_ONCE);
            worker.options.processingMillis = run.plan.pick(worker + " processing", 0, 20, 200);
            worker.options.mayBeDisconnected = true;
            worker.processor = job -> work(worker, job);
            workers.add(worker);
        }
    }

    private @Nullable Puback work(Client worker, Publish packet) {
        Published job = run.identify(packet.message());
        if (job != null) {
            started.add(new Delivery(job, job.qos, false, 0, run.now()));
        }
        if (job != null && run.active && job.number % 60 == 0) {
            failed.add(job.number);
            run.trace.add(worker, "fails at", job);
            return switch (run.world.upTo(worker.options.version.hasProperties() ? 4 : 2)) {
                case 0 -> null;
                case 1 -> {
                    worker.disconnect(Connection.End.RESET);
                    yield null;
                }
                case 2 -> new Puback(packet.packetId(), ReasonCode.UNSPECIFIED_ERROR);
                default ->
                        new Puback(
                                packet.packetId(),
                                ReasonCode.UNSPECIFIED_ERROR,
                                null,
                                UserProperties.of("retry-after", "1"));
            };
        }
        if (job != null) {
            Delivery delivery = new Delivery(job, job.qos, false, 0, run.now());
            delivery.finishedAt += worker.connection().impaired ? 10_000 : 0;
            finished.add(delivery);
            checkOnce(job, worker.connection());
        }
        return new Puback(packet.packetId());
    }

    /** Any change of the leader, also for balance, redelivers the jobs in flight. */
    private long ledSince() {
        List<Integer> current =
                partitions.stream()
                        .map(id -> run.cluster.leaderOf(Shards.number(id, run.plan.shards())))
                        .toList();
        if (!current.equals(leaders)) {
            leaders = current;
            ledSince = run.now();
        }
        return ledSince;
    }

    /** A finished job returns only if its acknowledgement may have been lost. */
    private void checkOnce(Published job, Connection worker) {
        Connection former = finishedBy.put(job.number, worker);
        if (former == null
                || former.impaired
                || job.transmissions > 1
                || job.sentAt < run.fullGuaranteesFrom
                || ledSince() >= job.sentAt
                || run.plan.has(Fault.LEADER_TRANSFER)) {
            return;
        }
        long finishedAt = finished.of(job).reversed().get(1).at;
        if (!worker.impaired
                && former.endedAt > finishedAt + 1_000
                && run.timeline.isCalm(job.sentAt - ConnectionCheck.AFTERMATH_MILLIS, run.now())) {
            run.findings.report(
                    Check.P5_DUPLICATE,
                    "two workers finished",
                    job,
                    "at",
                    finishedAt,
                    "and",
                    run.now());
        }
    }

    @Override
    public void start() {
        run.every(Timeline.SLOT_MILLIS, this::ledSince);
        run.every(7_000, () -> partitions.forEach(this::replayDeadLetters));
        if (!source.isStream()) {
            growth.start();
        }
        for (Client worker : workers) {
            run.repeat(10_000, () -> worker.want(worker.filters.getFirst(), false));
            run.every(
                    2_500,
                    () -> {
                        if (worker.isServed()
                                && worker.session().subscriptions.periods.stream()
                                        .allMatch(each -> each.endedAt != NEVER)) {
                            worker.want(worker.filters.getFirst(), true);
                        }
                    });
        }
    }

    private void replayDeadLetters(String id) {
        run.onLeader(id, shards -> new DeadLetterQueues(shards).read(id, 0, 100))
                .thenAccept(
                        letters -> {
                            letters.forEach(
                                    letter ->
                                            checkCause(run.identify(letter.rejected().message())));
                            if (!letters.isEmpty()) {
                                run.findings.reach(RareState.DEAD_LETTER);
                                // A newer one would return without having been recorded.
                                long end = letters.getLast().entry().seq() + 1;
                                run.onLeader(
                                                id,
                                                shards ->
                                                        new DeadLetterQueues(shards)
                                                                .replay(id, 0, end, false))
                                        .thenRun(
                                                () ->
                                                        run.findings.reach(
                                                                RareState.DEAD_LETTERS_REPLAYED));
                            }
                        });
    }

    /** After a change of leaders it is dropped instead of redelivered, and its key goes on. */
    private boolean expiredAtItsWorker(Published job) {
        long startedAt = started.of(job).getFirst().at;
        return job.expirySeconds > 0
                && job.earliestExpiry() < startedAt
                && !run.timeline.isCalm(job.sentAt, startedAt);
    }

    private void checkCause(@Nullable Published job) {
        deadLetters.add(job);
        if (job != null
                && !failed.contains(job.number)
                && workers.stream()
                                .flatMap(each -> each.connections.stream())
                                .filter(
                                        each ->
                                                each.wasAccepted()
                                                        && (each.impaired || each.end != null)
                                                        && each.endedAt + Connection.SILENCE_MILLIS
                                                                >= job.sentAt)
                                .count()
                        < deliveriesMax) {
            run.findings.report(
                    Check.P1_LOSS,
                    job,
                    "became a dead letter without failing",
                    deliveriesMax,
                    "times");
        }
    }

    @Override
    public Baseline.Queues queues() {
        return new Baseline.Queues(growth.partitions(), source.filters().each().size());
    }

    @Override
    public void check(Findings findings) {
        DeliveryCheck check = new DeliveryCheck(run, findings, "the work queue", finished);
        check.onlyRequested(filters::matches);
        if (sticky) {
            new DeliveryCheck(run, findings, "the sticky work queue", started)
                    .inOrder(
                            job ->
                                    job.transmissions == 1
                                            && !deadLetters.contains(job)
                                            && !expiredAtItsWorker(job));
        }
        check.noLoss(
                job -> filters.matches(job) && job.expirySeconds == 0, queue, filters::matches);
    }
}
