package io.carillon.sink;

import static io.carillon.sink.QueueLost.await;

import io.carillon.config.sink.SinkConfig;
import io.carillon.remote.BackOff;
import io.carillon.shard.SinkQueues;
import io.carillon.shard.api.SinkSession;
import io.carillon.sink.api.Position;
import io.carillon.sink.api.RecordRefused;
import io.carillon.sink.api.RetryLater;
import io.carillon.sink.api.SinkMessage;
import io.carillon.sink.api.SinkTarget;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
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
final class SinkPump implements Runnable {
    private static final Logger LOG = LoggerFactory.getLogger("io.carillon.sink");

    /** After so long without a message the pump looks whether it is still wanted. */
    private static final long IDLE_MILLIS = 250;

    private final SinkSetup sink;
    private final SinkQueues queues;
    private final SinkConfig.Batch batch;
    private final DeadLetters deadLetters;
    private final BackOff backOff;
    private final CountDownLatch stopped = new CountDownLatch(1);
    private volatile boolean enrolled;
    private SinkSession session;

    /** The target has all below this place, whatever the queue says after a change of leaders. */
    private long next;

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
    }

    /** Whether all nodes send the queue its messages. Any thread. */
    boolean isEnrolled() {
        return enrolled;
    }

    /** Has it end once what is being written is done. Any thread. */
    void stop() {
        stopped.countDown();
    }

    private boolean isStopped() {
        return stopped.getCount() == 0;
    }

    @Override
    public void run() {
        try {
            session = await(queues.enrol(session, sink.subscriptions()));
            enrolled = true;
            while (!isStopped()) {
                connect();
            }
        } catch (QueueLost e) {
            LOG.info(
                    "sink {}: this node no longer passes {} on: {}",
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
        try (SinkTarget target =
                SinkTargets.open(sink.config(), session.queueId(), sink.config().timeoutMillis())) {
            resume(target.position());
            while (!isStopped()) {
                passOn(target, nextBatch());
            }
            return;
        } catch (IOException e) {
            delayMillis =
                    Math.max(backOff.next(), e instanceof RetryLater later ? later.millis() : 0);
            failed(String.valueOf(e.getMessage()), delayMillis);
        } catch (RuntimeException e) {
            LOG.error("sink {} has a fault", sink.name(), e);
            delayMillis = backOff.next();
            failed(e.toString(), delayMillis);
        }
        var _ = stopped.await(delayMillis, TimeUnit.MILLISECONDS);
    }

    /** Goes on where the target is, if it is at a message of this queue. */
    private void resume(Optional<Position> stored) throws QueueLost, InterruptedException {
        if (stored.isPresent()) {
            // A deposed leader lacks the newest messages, and would take the position for
            // another's.
            await(queues.confirm(session));
            Position position = stored.get();
            List<SinkMessage> last = read(position.next() - 1, 1);
            if (!last.isEmpty() && last.getFirst().position().equals(position)) {
                next = Math.max(next, position.next());
            }
        }
        // A write that failed is not mended by connecting: then the next one tells.
        if (sink.status().condition(session.index()).isEmpty() || read(0, 1).isEmpty()) {
            works();
        }
    }

    /**
     * The oldest messages, once the batch is full or old enough; none after a while without any.
     */
    private List<SinkMessage> nextBatch() throws QueueLost, InterruptedException {
        long waiting =
                await(
                        queues.awaitMessages(session)
                                .completeOnTimeout(0L, IDLE_MILLIS, TimeUnit.MILLISECONDS));
        if (waiting == 0) {
            return List.of();
        }
        if (waiting < batch.messagesMax() && sink.config().target().takesBatches()) {
            var _ = stopped.await(batch.ageMillisMax(), TimeUnit.MILLISECONDS);
        }
        return read(0, batch.messagesMax());
    }

    private List<SinkMessage> read(long fromSeq, int max) throws QueueLost, InterruptedException {
        long now = sink.clock().millis();
        return await(queues.read(session, fromSeq, max, batch.bytesMax())).stream()
                .map(queued -> new SinkMessage(session.queueId(), queued, now))
                .toList();
    }

    private void passOn(SinkTarget target, List<SinkMessage> messages)
            throws IOException, QueueLost, InterruptedException {
        int step = sink.config().target().takesBatches() ? messages.size() : 1;
        boolean goesOn = true;
        for (int at = 0; at < messages.size() && goesOn && !isStopped(); at += step) {
            List<SinkMessage> some = messages.subList(at, at + step);
            write(target, some.stream().filter(each -> each.queued().seq() >= next).toList());
            goesOn =
                    await(
                            queues.passedOn(
                                    session, some.stream().map(SinkMessage::queued).toList()));
        }
    }

    /** Where the target refuses one of several, they are split until that one stands alone. */
    private void write(SinkTarget target, List<SinkMessage> messages)
            throws IOException, QueueLost, InterruptedException {
        Deque<List<SinkMessage>> parts = new ArrayDeque<>(List.of(messages));
        while (!parts.isEmpty()) {
            List<SinkMessage> part = parts.pop();
            if (part.isEmpty()) {
                continue;
            }
            try {
                target.write(part);
                sink.status().passed.add(part.size());
            } catch (RecordRefused e) {
                if (part.size() > 1) {
                    split(part, e.culprit()).reversed().forEach(parts::push);
                    continue;
                }
                deadLetters.add(
                        session,
                        List.of(new DeadLetters.Rejected(part.getFirst(), e.getMessage())));
            }
            next = part.getLast().queued().seq() + 1;
            works();
        }
    }

    private static List<List<SinkMessage>> split(
            List<SinkMessage> messages, @Nullable SinkMessage suspect) {
        int at = suspect == null ? messages.size() / 2 : messages.indexOf(suspect);
        int behind = suspect == null ? at : at + 1;
        return List.of(
                messages.subList(0, at),
                messages.subList(at, behind),
                messages.subList(behind, messages.size()));
    }

    private void works() {
        backOff.reset();
        if (sink.status()
                .condition(session.index())
                .filter(SinkStatus.Condition::works)
                .isEmpty()) {
            LOG.info(
                    "sink {}: {} is passed on to {}",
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
                        "sink {}: {}; messages wait, next try in {} ms",
                        sink.name(),
                        problem,
                        delayMillis);
        sink.status().retries.increment();
        sink.status().set(session.index(), problem, sink.clock().millis());
    }
}
