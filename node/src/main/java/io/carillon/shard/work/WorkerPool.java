package io.carillon.shard.work;

import io.carillon.config.node.WorkQueueConfig;
import io.carillon.config.node.WorkQueueConfig.Strategy;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/** The workers of a queue, and the strategy that chooses among them. */
final class WorkerPool {
    /**
     * A key stays with its worker while that has jobs of it, so a new worker cannot overtake them.
     */
    private record Pin(Worker worker, int jobs) {}

    private final Map<Long, Worker> byAttachment = new HashMap<>();
    private final List<Worker> workers = new ArrayList<>();
    private final Map<String, Pin> pins = new HashMap<>();
    private Strategy strategy;
    private int inflightMax;
    private int turn;

    WorkerPool(WorkQueueConfig config) {
        this.strategy = config.strategy();
        this.inflightMax = config.inflightMax();
    }

    void configure(WorkQueueConfig config) {
        strategy = config.strategy();
        inflightMax = config.inflightMax();
        pins.clear();
        for (Worker worker : workers) {
            worker.limitWindow(inflightMax);
            worker.jobs().forEach(job -> pin(keyOf(job), worker));
        }
    }

    List<Worker> all() {
        return List.copyOf(workers);
    }

    @Nullable Worker find(long attachment) {
        return byAttachment.get(attachment);
    }

    void add(Worker worker) {
        worker.limitWindow(inflightMax);
        byAttachment.put(worker.attachment, worker);
        workers.add(worker);
    }

    void remove(Worker worker) {
        byAttachment.remove(worker.attachment);
        workers.remove(worker);
        worker.jobs().forEach(this::unpin);
    }

    boolean hasRoom() {
        for (Worker worker : workers) {
            if (worker.hasRoom()) {
                return true;
            }
        }
        return false;
    }

    void flush() {
        workers.forEach(Worker::flush);
    }

    /** False if the job has to wait; so do all later jobs with its key then. */
    boolean assign(Job job) {
        String key = keyOf(job);
        Worker worker = key == null ? next() : ownerOf(key);
        if (worker == null || !worker.hasRoom()) {
            return false;
        }
        worker.assign(job);
        pin(key, worker);
        return true;
    }

    private void pin(@Nullable String key, Worker worker) {
        if (key != null) {
            pins.compute(key, (_, pin) -> new Pin(worker, pin == null ? 1 : pin.jobs() + 1));
        }
    }

    /** The job is no longer in flight. */
    void unpin(Job job) {
        String key = keyOf(job);
        if (key != null) {
            pins.computeIfPresent(
                    key,
                    (_, pin) -> pin.jobs() == 1 ? null : new Pin(pin.worker(), pin.jobs() - 1));
        }
    }

    private @Nullable String keyOf(Job job) {
        return switch (strategy) {
            case ROUND_ROBIN, LEAST_LOADED -> null;
            case STICKY_TOPIC -> job.message.topic().name();
            case STICKY_PUBLISHER -> job.publisher;
        };
    }

    private @Nullable Worker next() {
        Worker best = null;
        int start = turn;
        for (int i = 0;
                i < workers.size() && (best == null || strategy == Strategy.LEAST_LOADED);
                i++) {
            int index = (start + i) % workers.size();
            Worker worker = workers.get(index);
            if (worker.hasRoom() && (best == null || worker.load() < best.load())) {
                best = worker;
                turn = index + 1;
            }
        }
        return best;
    }

    /** Rendezvous hashing: a worker that comes or goes moves only its own keys. */
    private @Nullable Worker ownerOf(String key) {
        Pin pin = pins.get(key);
        if (pin != null) {
            return pin.worker();
        }
        Worker best = null;
        long highest = Long.MIN_VALUE;
        for (Worker worker : workers) {
            long score =
                    new SplittableRandom(worker.attachment * 0x9E3779B97F4A7C15L + key.hashCode())
                            .nextLong();
            if (score >= highest) {
                best = worker;
                highest = score;
            }
        }
        return best;
    }
}
