package io.carillon.shard.work;

import io.carillon.mqtt.packet.Packet;
import io.carillon.mqtt.packet.Puback;
import io.carillon.mqtt.packet.ReasonCode;
import io.carillon.record.Queued;
import io.carillon.session.QueueExit;
import io.carillon.session.QueueSize;
import io.carillon.session.SessionCommand;
import io.carillon.shard.api.ClientChannel;
import io.carillon.shard.api.JobOutcome;
import io.carillon.shard.api.WorkQueueSpec;
import io.carillon.shard.api.WorkQueueStatus;
import io.carillon.shard.state.DeadLetterQueue;
import io.carillon.shard.state.JobDispatcher;
import io.carillon.shard.state.ShardContext;
import java.util.ArrayDeque;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Dispatches one queue to its workers. A message stays stored until a worker acknowledges it, so
 * nothing here needs to survive a failover.
 */
final class WorkQueue implements JobDispatcher {
    private static final Logger LOG = LoggerFactory.getLogger("io.carillon.shard");

    /** How far a sticky strategy looks past the messages of busy workers. */
    private static final int READ_AHEAD = 1_024;

    private static final long MEMORY_BYTES_MAX = 16L << 20;

    private final ShardContext shard;
    private final JobStore store;
    private final WorkerPool workers;

    /** All jobs in memory, oldest first. */
    private final LinkedHashSet<Job> jobs = new LinkedHashSet<>();

    private final TreeMap<Long, Job> waiting = new TreeMap<>();

    /** Dead letters for which there is no room yet. */
    private final ArrayDeque<Job> dead = new ArrayDeque<>();

    private WorkQueueSpec spec;
    private long bytes;
    private long acknowledged;
    private long redelivered;
    private boolean scheduled;

    WorkQueue(ShardContext shard, WorkQueueSpec spec, JobStore store) {
        this.shard = shard;
        this.spec = spec;
        this.store = store;
        this.workers = new WorkerPool(spec.config());
    }

    WorkQueueSpec spec() {
        return spec;
    }

    /** Applies changed settings; workers keep what they have. */
    void configure(WorkQueueSpec next) {
        if (!next.equals(spec)) {
            spec = next;
            workers.configure(next.config());
            wake();
        }
    }

    JobStore store() {
        return store;
    }

    void join(long attachment, ClientChannel channel, int receiveMaximum) {
        Worker former = workers.find(attachment);
        if (former != null) {
            leave(former, null);
            former.channel.refused(ReasonCode.USE_ANOTHER_SERVER, "the worker has reattached");
        }
        workers.add(new Worker(attachment, channel, receiveMaximum));
        wake();
    }

    void execute(long attachment, SessionCommand command) {
        Worker worker = workers.find(attachment);
        if (worker == null) {
            return;
        }
        if (command instanceof SessionCommand.Detach) {
            leave(worker, "its worker left");
        } else if (command instanceof SessionCommand.Packets(var packets) && !store.isGone()) {
            for (Packet packet : packets) {
                if (packet instanceof Puback ack) {
                    acknowledge(worker, ack);
                }
            }
        }
        wake();
    }

    private void acknowledge(Worker worker, Puback ack) {
        Job job = worker.acknowledge(ack.packetId());
        if (job == null) {
            return;
        }
        workers.unpin(job);
        switch (JobOutcome.decode(ack)) {
            case DONE -> {
                acknowledged++;
                store.remove(job, QueueExit.DELIVERED);
                forget(job);
            }
            case NOT_SENT ->
                    requeue(job, Objects.toString(ack.reasonString(), "it could not be sent"));
            case REJECTED -> { // no other worker may get it [MQTT-4.8.2-6]
                job.reason = Objects.toString(ack.reasonString(), "a worker rejected it");
                dead.add(job);
            }
        }
    }

    /** Only the oldest job counts as failed: the worker may not have looked at the others. */
    private void leave(Worker worker, @Nullable String failure) {
        workers.remove(worker);
        String blame = failure;
        for (Job job : worker.jobs()) {
            requeue(job, blame);
            blame = null;
        }
    }

    private void requeue(Job job, @Nullable String failure) {
        if (failure != null && ++job.failures >= spec.config().deliveriesMax()) {
            job.reason = "maxDeliveries reached; the last time, " + failure;
            dead.add(job);
        } else {
            redelivered++;
            waiting.put(job.entry.seq(), job);
        }
    }

    /** Removes all workers, and tells each connection. */
    void dismiss(Consumer<ClientChannel> farewell) {
        for (Worker worker : workers.all()) {
            leave(worker, null);
            farewell.accept(worker.channel);
        }
    }

    @Override
    public void queued(Queued entry) {
        store.queued(entry);
    }

    /** Dispatches after the tasks that are already queued. */
    @Override
    public void wake() {
        if (!scheduled) {
            scheduled = true;
            shard.later(this::dispatch);
        }
    }

    private void dispatch() {
        scheduled = false;
        if (store.isGone() || !shard.journal().takesMore()) {
            return;
        }
        storeDeadLetters();
        try {
            assignWaiting();
            if ((workers.hasRoom() || jobs.isEmpty()) && readMore()) {
                assignWaiting();
                wake();
            }
        } finally {
            workers.flush();
        }
    }

    @Override
    public int skip(int max) {
        int skipped = 0;
        while (skipped < max && !store.isGone() && (!waiting.isEmpty() || readMore())) {
            Job job = Objects.requireNonNull(waiting.firstEntry()).getValue();
            job.reason = DeadLetterQueue.SKIPPED;
            if (!store.deadLetter(job)) {
                break;
            }
            waiting.remove(job.entry.seq());
            forget(job);
            skipped += store.isPurged(job) ? 0 : 1;
        }
        wake();
        return skipped;
    }

    @Override
    public boolean withdraw(long seq) {
        Job job = waiting.remove(seq);
        if (job != null) {
            forget(job);
        }
        return job != null || store.withdrawUnread(seq);
    }

    private void storeDeadLetters() {
        int before = dead.size();
        while (!dead.isEmpty() && store.deadLetter(dead.element())) {
            forget(dead.remove());
        }
        if (dead.size() < before) {
            LOG.info(
                    "work queue {}: {} messages were rejected or reached maxDeliveries; see carillonctl work-queue dead-letters list {}",
                    spec.name(),
                    before - dead.size(),
                    spec.name());
        }
    }

    private void assignWaiting() {
        long now = shard.clock().earliestMillis();
        for (Iterator<Job> next = waiting.values().iterator(); next.hasNext(); ) {
            Job job = next.next();
            if (store.isPurged(job) || job.message.expired(now)) {
                shard.metrics().droppedExpired.add(store.isPurged(job) ? 0 : 1);
                store.remove(job, QueueExit.EXPIRED);
                forget(job);
                next.remove();
            } else if (workers.assign(job)) {
                next.remove();
            } else if (!workers.hasRoom()) {
                return;
            }
        }
    }

    private boolean readMore() {
        if (waiting.size() + dead.size() >= READ_AHEAD
                || bytes >= Math.min(MEMORY_BYTES_MAX, shard.settings().memoryBytesMax())) {
            return false;
        }
        List<Queued> page = store.readNext();
        for (Queued entry : page) {
            Job job = new Job(entry);
            jobs.add(job);
            waiting.put(entry.seq(), job);
            bytes += entry.bytes();
        }
        return !page.isEmpty();
    }

    private void forget(Job job) {
        jobs.remove(job);
        bytes -= job.entry.bytes();
    }

    /** Called about once a second. */
    void tick() {
        for (Worker worker : workers.all()) {
            if (worker.tick(spec.config().ackTimeoutMillis())) {
                leave(worker, "its worker exceeded ackTimeout");
                worker.channel.close(
                        ReasonCode.QUOTA_EXCEEDED,
                        "no acknowledgement within the ackTimeout of work queue " + spec.name());
            }
        }
        wake();
        store.trim(oldest());
    }

    private @Nullable Job oldest() {
        return jobs.isEmpty() ? null : jobs.getFirst();
    }

    WorkQueueStatus status() {
        Job oldest = oldest();
        long age =
                oldest == null || oldest.queuedMillis == 0
                        ? 0
                        : Math.max(0, shard.now() - oldest.queuedMillis) / 1_000;
        QueueSize size = store.size();
        return new WorkQueueStatus(
                size.messages(),
                size.bytes(),
                age,
                workers.all().size(),
                jobs.size() - waiting.size() - dead.size(),
                store.deadLetters(),
                acknowledged,
                redelivered);
    }
}
