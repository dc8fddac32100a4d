package io.carillon.node.telemetry;

import io.carillon.loop.AnyThread;
import io.carillon.mqtt.packet.Topic;
import io.carillon.session.PublishOutcome;
import io.carillon.shard.api.Publication;
import io.carillon.shard.api.Receipt;
import io.carillon.timing.Durations;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.ToIntFunction;

/**
 * Sends a QoS 1 message through every shard. The message deletes a retained topic that never
 * exists, and is not matched against subscriptions. So it takes a publication's path to the leader
 * and its quorum, in a format that every release reads, and no client can see it.
 */
@AnyThread
public final class Canary {
    private static final long FIRST_ROUND_MILLIS = 1_000;

    /** The probes of one shard; {@code failing} if the last one failed. */
    public record Results(long successes, long failures, boolean failing) {}

    private final List<Probe> probes;
    private final BiConsumer<Publication, Receipt> sender;
    private final LongSupplier nanos;
    private final long intervalMillis;
    private final long timeoutNanos;
    private final Durations latency = new Durations();

    public Canary(
            int shards,
            ToIntFunction<String> shardOfTopic,
            BiConsumer<Publication, Receipt> sender,
            LongSupplier nanos,
            long intervalMillis,
            long timeoutMillis) {
        this.sender = sender;
        this.nanos = nanos;
        this.intervalMillis = intervalMillis;
        this.timeoutNanos = TimeUnit.MILLISECONDS.toNanos(timeoutMillis);
        Map<Integer, String> topics = new TreeMap<>();
        for (int i = 0; topics.size() < shards; i++) {
            String topic = "$SYS/canary/" + i;
            topics.putIfAbsent(shardOfTopic.applyAsInt(topic), topic);
        }
        this.probes = topics.values().stream().map(Probe::new).toList();
    }

    /** Probes while the node is ready, until the result is closed. */
    public AutoCloseable start(ScheduledExecutorService timer, BooleanSupplier ready) {
        ScheduledFuture<?> rounds =
                timer.scheduleWithFixedDelay(
                        () -> round(ready.getAsBoolean()),
                        Math.min(intervalMillis, FIRST_ROUND_MILLIS),
                        intervalMillis,
                        TimeUnit.MILLISECONDS);
        return () -> rounds.cancel(false);
    }

    void round(boolean ready) {
        for (Probe probe : probes) {
            if (!ready) {
                probe.suspend();
            } else if (probe.begin()) {
                sender.accept(probe.publication, Receipt.failingFast(probe::end));
            }
        }
    }

    /** By shard number. */
    public Map<String, Results> results() {
        Map<String, Results> all = new HashMap<>();
        for (int shard = 0; shard < probes.size(); shard++) {
            all.put(Integer.toString(shard), probes.get(shard).results());
        }
        return all;
    }

    public long shardsFailing() {
        return probes.stream().filter(probe -> probe.results().failing()).count();
    }

    public Durations latency() {
        return latency;
    }

    /** At most one message per shard is in flight, however long the shard is unavailable. */
    private final class Probe {
        private final Publication publication;
        private boolean inFlight;
        private boolean counted;
        private long sentNanos;
        private long successes;
        private long failures;
        private boolean failing;

        Probe(String topic) {
            publication = Publication.deletion(Topic.of(topic));
        }

        synchronized boolean begin() {
            if (inFlight) {
                if (isOverdue()) {
                    count(false);
                }
                return false;
            }
            inFlight = true;
            counted = false;
            sentNanos = nanos.getAsLong();
            return true;
        }

        synchronized void end(PublishOutcome outcome) {
            inFlight = false;
            if (!counted) {
                count(outcome.isSuccess() && !isOverdue());
                if (outcome.isSuccess()) {
                    latency.add(nanos.getAsLong() - sentNanos);
                }
            }
        }

        /** Clears the last result, so that a drained node does not report it forever. */
        synchronized void suspend() {
            counted = true;
            failing = false;
        }

        synchronized Results results() {
            return new Results(successes, failures, failing);
        }

        private boolean isOverdue() {
            return nanos.getAsLong() - sentNanos > timeoutNanos;
        }

        private void count(boolean success) {
            counted = true;
            failing = !success;
            if (success) {
                successes++;
            } else {
                failures++;
            }
        }
    }
}
