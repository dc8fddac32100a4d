package io.carillon.shard.work;

import io.carillon.config.node.WorkQueueConfig.Strategy;
import io.carillon.mqtt.packet.Message;
import io.carillon.record.JobFailures;
import io.carillon.session.QueueExit;
import io.carillon.shard.state.DeadLetterQueue;
import io.carillon.shard.state.ShardContext;
import io.carillon.shard.work.Job.State;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The jobs that were read from a queue, and their moves between {@link State}s. */
final class JobTable {
    /** Bounds how far the dispatcher looks past jobs that must wait. Jobs in flight don't count. */
    private static final long HEAP_BYTES_MAX = 8L << 20;

    private static final long HEAP_BYTES_MIN = 512 * 1024;
    private static final long MOVE_BYTES_MAX = 4L << 20;

    private final ShardContext shard;
    private final JobStore store;
    private final Runnable wake;

    /** By position, oldest first. */
    private final TreeMap<Long, Job> jobs = new TreeMap<>();

    private final TreeSet<Job> delayed =
            new TreeSet<>(
                    Comparator.<Job>comparingLong(job -> job.failures.retryAtMillis())
                            .thenComparingLong(job -> job.seq));
    private final LinkedHashSet<Job> dead = new LinkedHashSet<>();
    private Backlog backlog;
    private long heapBytes;
    private long nextExpiryMillis = Message.NEVER;
    private long timerMillis;

    /** The oldest job that is only on disk because no worker would take it. */
    private @Nullable Job parked;

    private boolean mayBeStuck;

    JobTable(ShardContext shard, JobStore store, Strategy strategy, Runnable wake) {
        this.shard = shard;
        this.store = store;
        this.wake = wake;
        this.backlog = Backlog.of(strategy);
    }

    Backlog backlog() {
        return backlog;
    }

    void changeStrategy(Strategy strategy, List<Worker> workers) {
        backlog = Backlog.of(strategy);
        workers.forEach(worker -> worker.jobs().forEach(job -> backlog.assigned(job, worker)));
        jobs.values().stream().filter(Job::isWaiting).forEach(backlog::add);
    }

    @Nullable Job oldest() {
        return jobs.isEmpty() ? null : jobs.firstEntry().getValue();
    }

    /** Like {@link #oldest}, including the parked jobs. */
    @Nullable Job oldestStored() {
        Job oldest = oldest();
        return parked != null && (oldest == null || parked.seq < oldest.seq) ? parked : oldest;
    }

    private boolean isFull() {
        return heapBytes
                >= Math.clamp(shard.settings().memoryBytesMax(), HEAP_BYTES_MIN, HEAP_BYTES_MAX);
    }

    /** Makes room for later jobs. Newest first, so that no job moves up in its key's order. */
    private void parkStuck() {
        if (mayBeStuck) {
            List<Job> stuck =
                    jobs.descendingMap().values().stream()
                            .filter(job -> job.state == State.READY && backlog.isStuck(job))
                            .toList();
            stuck.forEach(this::unload);
            mayBeStuck = !stuck.isEmpty();
            if (mayBeStuck && (parked == null || stuck.getLast().seq < parked.seq)) {
                parked = stuck.getLast();
            }
        }
    }

    /** Reads the parked jobs again, because a worker may now take them. */
    void unpark() {
        if (parked != null) {
            jobs.tailMap(parked.seq, true).descendingMap().values().stream()
                    .filter(job -> job.state == State.READY)
                    .toList()
                    .forEach(this::unload);
            store.rewind(parked.seq);
            parked = null;
        }
    }

    private void unload(Job job) {
        backlog.remove(job);
        jobs.remove(job.seq);
        heapBytes -= job.heapBytes();
        store.uncache(job);
    }

    /** False at the end of the queue, or if too many jobs wait. */
    boolean readMore() {
        if (isFull()) {
            parkStuck();
        }
        if (isFull()) {
            return false;
        }
        List<Job> page = store.readNext();
        for (Job job : page) {
            if (jobs.putIfAbsent(job.seq, job) != null) {
                store.uncache(job); // read again after a rewind
                continue;
            }
            heapBytes += job.heapBytes();
            if (job.failures.deadReason() != null) {
                markDead(job);
            } else if (job.failures.retryAtMillis() > 0) {
                enqueue(job, State.DELAYED);
                delayed.add(job);
            } else {
                enqueue(job, State.READY);
            }
        }
        return !page.isEmpty();
    }

    private void enqueue(Job job, State state) {
        job.state = state;
        backlog.add(job);
        nextExpiryMillis = Math.min(nextExpiryMillis, job.expiresAtMillis);
    }

    private void markDead(Job job) {
        job.state = State.DEAD;
        dead.add(job);
    }

    void assign(Job job, Worker worker) {
        job.state = State.IN_FLIGHT;
        heapBytes -= job.heapBytes();
        backlog.assigned(job, worker);
    }

    private void release(Job job) {
        heapBytes += job.heapBytes();
        backlog.released(job);
    }

    void finish(Job job) {
        release(job);
        store.remove(job, QueueExit.DELIVERED);
        forget(job);
    }

    /** Takes back a job in flight that has not failed. */
    void requeue(Job job) {
        mayBeStuck |= job.wasSkipped();
        enqueue(job, State.READY);
        release(job);
    }

    /** Takes back a failed job. No worker sees its new delivery count before that is committed. */
    void fail(Job job, JobFailures failures) {
        store.save(job, failures);
        if (failures.deadReason() != null) {
            markDead(job);
        } else {
            enqueue(job, State.DELAYED);
            shard.onceStored(
                    () -> {
                        if (job.state == State.DELAYED) {
                            delayed.add(job);
                            wake.run();
                        }
                    });
        }
        release(job);
    }

    /** Makes the jobs ready whose backoff is over. */
    void endBackoffs() {
        while (!delayed.isEmpty()) {
            long now = shard.now();
            long due = delayed.first().failures.retryAtMillis();
            if (due > now) {
                // The queue's tick covers longer waits.
                if (due - now <= 1_000 && due != timerMillis) {
                    timerMillis = due;
                    shard.schedule(due - now + 1, wake);
                }
                return;
            }
            enqueue(delayed.removeFirst(), State.READY);
        }
    }

    /** Returns how many left the queue. */
    int moveDeadLetters(boolean dropIfFull) {
        int count = 0;
        for (long bytes = 0; !dead.isEmpty() && shard.journal().takesMore(); count++) {
            if (bytes >= MOVE_BYTES_MAX) {
                shard.onceStored(wake);
                break;
            }
            Job job = dead.getFirst();
            if (!store.deadLetter(job, Objects.requireNonNull(job.failures.deadReason()))) {
                if (!dropIfFull) {
                    break;
                }
                store.remove(job, QueueExit.REJECTED);
            }
            bytes += job.bytes;
            forget(job);
        }
        return count;
    }

    int skip(int max) {
        int skipped = 0;
        unpark();
        sweep();
        do {
            for (Job job :
                    jobs.values().stream().filter(Job::isWaiting).limit(max - skipped).toList()) {
                if (!store.deadLetter(job, DeadLetterQueue.SKIPPED)) {
                    return skipped;
                }
                forget(job);
                skipped++;
            }
        } while (skipped < max && readMore());
        return skipped;
    }

    boolean withdraw(long seq) {
        Job job = jobs.get(seq);
        if (job != null && job.isWaiting()) {
            forget(job);
            return true;
        }
        if (job != null) {
            return false;
        }
        boolean isParked = parked != null && seq >= parked.seq;
        return store.withdrawUnread(seq) || isParked;
    }

    /** Drops the expired and purged jobs that no worker has. */
    void sweep() {
        mayBeStuck = true; // a worker may have left
        if (parked != null && store.size().messages() <= jobs.size()) {
            unpark();
        }
        long now = shard.clock().earliestMillis();
        Job oldest = oldest();
        if (nextExpiryMillis <= now || (oldest != null && store.isPurged(oldest))) {
            long next = Message.NEVER;
            for (Job job : List.copyOf(jobs.values())) {
                if (job.isWaiting() && !dropIfObsolete(job, now)) {
                    next = Math.min(next, job.expiresAtMillis);
                }
            }
            nextExpiryMillis = next;
        }
    }

    boolean dropIfObsolete(Job job, long nowMillis) {
        if (!store.isPurged(job)) {
            if (nowMillis < job.expiresAtMillis) {
                return false;
            }
            shard.metrics().droppedExpired.increment();
            store.remove(job, QueueExit.EXPIRED);
        }
        forget(job);
        return true;
    }

    private void forget(Job job) {
        if (job.isWaiting()) {
            backlog.remove(job);
            delayed.remove(job);
        } else if (job.state == State.DEAD) {
            dead.remove(job);
        }
        job.state = State.REMOVED;
        jobs.remove(job.seq);
        heapBytes -= job.heapBytes();
        store.forget(job);
    }
}
