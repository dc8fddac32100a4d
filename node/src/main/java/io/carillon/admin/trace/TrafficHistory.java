package io.carillon.admin.trace;

import io.carillon.admin.reply.AdminViews;
import io.carillon.api.v1.History;
import io.carillon.metrics.BrokerMetrics;
import io.carillon.metrics.Metric;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * The node's connections and rates of the last 15 minutes, from counters that are there anyway. Any
 * thread.
 */
public final class TrafficHistory implements AutoCloseable {
    private static final int STEP_SECONDS = 5;
    private static final int STEPS = 15 * 60 / STEP_SECONDS;

    /**
     * The counters at a moment.
     *
     * @param second of the cluster's time, the same on all nodes
     */
    record Reading(long second, long nanos, long connections, long in, long out, long dropped) {}

    private final Deque<Reading> readings = new ArrayDeque<>();
    private Future<?> ticks = CompletableFuture.completedFuture(null);

    public static TrafficHistory start(
            BrokerMetrics metrics, InstantSource clock, ScheduledExecutorService timer) {
        TrafficHistory history = new TrafficHistory();
        history.ticks =
                timer.scheduleAtFixedRate(
                        () -> history.add(read(metrics, clock)), 0, 1, TimeUnit.SECONDS);
        return history;
    }

    private static Reading read(BrokerMetrics metrics, InstantSource clock) {
        return new Reading(
                clock.instant().getEpochSecond() / STEP_SECONDS * STEP_SECONDS,
                System.nanoTime(),
                metrics.value(Metric.CLIENTS_CONNECTED),
                metrics.value(Metric.PUBLISHES_RECEIVED),
                metrics.value(Metric.PUBLISHES_SENT),
                Metric.DROPPED.stream().mapToLong(metrics::value).sum());
    }

    /** Keeps the first reading of each step. */
    synchronized void add(Reading reading) {
        // Also what lies ahead, after the clock was set back.
        readings.removeIf(
                each ->
                        each.second() < reading.second() - STEPS * STEP_SECONDS
                                || each.second() > reading.second());
        if (readings.isEmpty() || readings.getLast().second() < reading.second()) {
            readings.add(reading);
        }
    }

    public synchronized History history() {
        History.Builder history = History.newBuilder();
        Reading before = null;
        for (Reading now : readings) {
            if (before != null) {
                double seconds = (now.nanos() - before.nanos()) / 1e9;
                history.addSamplesBuilder()
                        .setTime(AdminViews.time(now.second() * 1_000))
                        .setConnections(now.connections())
                        .setMessagesInPerSecond((now.in() - before.in()) / seconds)
                        .setMessagesOutPerSecond((now.out() - before.out()) / seconds)
                        .setDroppedPerSecond((now.dropped() - before.dropped()) / seconds);
            }
            before = now;
        }
        return history.build();
    }

    @Override
    public void close() {
        ticks.cancel(false);
    }
}
