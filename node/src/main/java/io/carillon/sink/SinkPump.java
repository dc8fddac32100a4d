package io.carillon.sink;

import static io.carillon.sink.QueueLost.await;

import io.carillon.config.sink.SinkConfig;
import io.carillon.record.Queued;
import io.carillon.remote.BackOff;
import io.carillon.shard.SinkQueues;
import io.carillon.shard.api.SinkSession;
import io.carillon.sink.api.Position;
import io.carillon.sink.api.RetryLater;
import io.carillon.sink.api.SinkMessage;
import io.carillon.sink.api.SinkTarget;
import io.carillon.sink.api.WriteTimedOut;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Passes one queue of a sink on, on a thread of its own, for as long as this node leads it.
 *
 * <pre>
 *   enrol ─▶ open the target ─▶ skip what it has ─▶ read a batch ─▶ write ─▶ take it out of the queue
 *                  ▲                                      ▲           │               │
 *                  └────────────── pause ◀─ failure ──────┼───────────┘               │
 *                                                         └───────────────────────────┘
 * </pre>
 */
final class SinkPump {
    private static final Logger LOG = LoggerFactory.getLogger("io.carillon.sink");

    /** After so long without a message the pump looks whether it is still wanted. */
    private static final long IDLE_MILLIS = 250;

    private final SinkSetup sink;
    private final SinkQueues queues;
    private final SinkConfig.Batch batch;
    private final DeadLetters deadLetters;
    private final BackOff backOff;
    private final Backlog backlog = new ShardBacklog();
    private final BatchWriter writer;
    private final CountDownLatch stopped = new CountDownLatch(1);

    private SinkSession session;

    /** Whether the target keeps a position, which the queue then records too. */
    private boolean transactional;

    /**
     * Servers and poolers close idle connections, so the first failure after a success is retried
     * at once.
     */
    private boolean mayReconnect = true;

    /**
     * @param wanted the queue as it is made if it isn't there
     */
    SinkPump(SinkSetup sink, SinkSession wanted) {
        this.sink = sink;
        this.queues = sink.queues();
        this.batch = sink.config().batch();
        this.deadLetters = new DeadLetters(sink);
        this.backOff = new BackOff(sink.config().retryMillisMax(), new Random());
        this.session = wanted;
        this.writer =
                new BatchWriter(
                        backlog,
                        sink.config().target().takesBatches() ? batch.messagesMax() : 1,
                        System::nanoTime);
    }

    /** Has it end once what is being written is done. Any thread. */
    void stop() {
        stopped.countDown();
    }

    private boolean isStopped() {
        return stopped.getCount() == 0;
    }

    /** Runs until it is stopped or the queue is lost. */
    void run(CompletableFuture<SinkSession> subscribed) {
        try {
            session = await(subscribed);
            if (sink.host().rehearsal()) {
                stopped.await();
            }

            while (!isStopped()) {
                connect();
            }
        } catch (QueueLost e) {
            LOG.info(
                    "sink {}: this node stopped forwarding {}: {}",
                    sink.name(),
                    session.clientId(),
                    e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            sink.status().forget(session.index());
        }
    }

    /** One connection to the target, and the pause after its failure. */
    private void connect() throws QueueLost, InterruptedException {
        long delayMillis;
        boolean connected = false;
        try (SinkTarget target =
                SinkTargets.open(sink.config(), session.queueId(), sink.config().timeoutMillis())) {
            transactional = target.isTransactional();
            resume(target.position());
            connected = true;
            while (!isStopped()) {
                passOn(target, nextBatch());
            }
            return;
        } catch (IOException e) {
            if (connected && transactional && mayReconnect && !(e instanceof WriteTimedOut)) {
                LOG.debug("sink {}: {}; reconnecting", sink.name(), e.getMessage());
                mayReconnect = false;
                return;
            }
            delayMillis =
                    Math.max(backOff.next(), e instanceof RetryLater later ? later.millis() : 0);
            failed(String.valueOf(e.getMessage()), delayMillis);
        } catch (RuntimeException e) {
            LOG.error("sink {}: internal error; retrying", sink.name(), e);
            delayMillis = backOff.next();
            failed(e.toString(), delayMillis);
        }
        var _ = stopped.await(delayMillis, TimeUnit.MILLISECONDS);
    }

    /** Goes on where the target is, if it is at a message of this queue. */
    private void resume(Optional<Position> stored) throws QueueLost, InterruptedException {
        // A deposed leader lacks the newest messages, and would misread the position.
        if (transactional) {
            await(queues.confirm(session));
            checkForLoss(stored.map(Position::next).orElse(0L));
        }
        if (stored.isPresent()) {
            Position position = stored.get();
            List<SinkMessage> last = backlog.read(position.next() - 1, 1);
            if (!last.isEmpty() && last.getFirst().position().equals(position)) {
                removeBelow(position.next());
            }
        }
        // A write that failed is not mended by connecting: then the next one tells.
        if (sink.status().condition(session.index()).isEmpty() || backlog.read(0, 1).isEmpty()) {
            works();
        }
    }

    /** A target whose position has moved backwards has lost what it had committed. */
    private void checkForLoss(long position) throws QueueLost, InterruptedException {
        long written = await(queues.recordWritten(session, sink.targetId(), position));
        if (written > position) {
            sink.status().lost.add(written - position);
            LOG.error(
                    "sink {}: the target has lost up to {} messages that it had committed: its position for {} went back from {} to {}. Was it restored from a backup? They are no longer queued; the sink continues after the gap",
                    sink.name(),
                    written - position,
                    session.clientId(),
                    written,
                    position);
        }
    }

    private void removeBelow(long endSeq) throws QueueLost, InterruptedException {
        List<Queued> written;
        do {
            written =
                    backlog.read(0, batch.messagesMax()).stream()
                            .map(SinkMessage::queued)
                            .filter(each -> each.seq() < endSeq)
                            .toList();
            await(queues.passedOn(session, written));
        } while (!written.isEmpty());
    }

    /**
     * The oldest messages, once the batch is full or old enough; none after a while without any.
     */
    private List<SinkMessage> nextBatch() throws QueueLost, InterruptedException {
        long waiting = awaitMessages();
        if (waiting == 0) {
            return List.of();
        }
        if (waiting < batch.messagesMax() && sink.config().target().takesBatches()) {
            var _ = stopped.await(batch.ageMillisMax(), TimeUnit.MILLISECONDS);
        }
        List<SinkMessage> messages = backlog.read(0, batch.messagesMax());
        // Messages published after a change must not go to the previous target.
        return isStopped() || queues.isWaiting(session) ? List.of() : messages;
    }

    private long awaitMessages() throws QueueLost, InterruptedException {
        return await(
                queues.awaitMessages(session)
                        .completeOnTimeout(0L, IDLE_MILLIS, TimeUnit.MILLISECONDS));
    }

    private void passOn(SinkTarget target, List<SinkMessage> messages)
            throws IOException, QueueLost, InterruptedException {
        Optional<BatchWriter.Stall> stall = writer.write(target, messages);
        if (stall.isPresent()) {
            long delayMillis = Math.min(backOff.next(), stall.get().delayMillisMax());
            failed(stall.get().reason(), delayMillis);
            var _ = stopped.await(delayMillis, TimeUnit.MILLISECONDS);
        } else if (messages.isEmpty() && !isWorking() && backlog.read(0, 1).isEmpty()) {
            works(); // the refused messages were purged
        }
    }

    private boolean isWorking() {
        return sink.status()
                .condition(session.index())
                .filter(SinkStatus.Condition::works)
                .isPresent();
    }

    private void works() {
        backOff.reset();
        if (!isWorking()) {
            LOG.info(
                    "sink {}: forwarding {} to {}",
                    sink.name(),
                    session.clientId(),
                    sink.config().target().address());
            sink.status().set(session.index(), "", sink.clock().millis());
        }
    }

    private void failed(String problem, long delayMillis) {
        boolean known =
                sink.status()
                        .condition(session.index())
                        .filter(each -> each.problem().equals(problem))
                        .isPresent();
        LOG.atLevel(known ? Level.DEBUG : Level.WARN)
                .log(
                        "sink {}: {}; messages stay queued, retrying in {} ms",
                        sink.name(),
                        problem,
                        delayMillis);
        sink.status().retries.increment();
        sink.status().set(session.index(), problem, sink.clock().millis());
    }

    /** The queue on its shard. Progress in it shows that the sink works. */
    private final class ShardBacklog implements Backlog {
        @Override
        public List<SinkMessage> read(long fromSeq, int max)
                throws QueueLost, InterruptedException {
            long now = sink.clock().millis();
            return await(queues.read(session, fromSeq, max, batch.bytesMax())).stream()
                    .map(queued -> new SinkMessage(session.queueId(), session.index(), queued, now))
                    .toList();
        }

        @Override
        public long size() throws QueueLost, InterruptedException {
            return awaitMessages();
        }

        @Override
        public boolean delivered(List<SinkMessage> oldest) throws QueueLost, InterruptedException {
            sink.status().passed.add(oldest.size());
            mayReconnect = true;
            if (transactional) { // not awaited: the shard runs it before the removal
                var _ =
                        queues.recordWritten(
                                session, sink.targetId(), oldest.getLast().queued().seq() + 1);
            }
            return remove(oldest);
        }

        @Override
        public boolean reject(SinkMessage oldest, String reason)
                throws IOException, QueueLost, InterruptedException {
            deadLetters.add(session, List.of(new DeadLetters.Rejected(oldest, reason)));
            return remove(List.of(oldest));
        }

        private boolean remove(List<SinkMessage> oldest) throws QueueLost, InterruptedException {
            works();
            return await(
                    queues.passedOn(session, oldest.stream().map(SinkMessage::queued).toList()));
        }

        @Override
        public boolean isStopped() {
            return SinkPump.this.isStopped();
        }
    }
}
