package io.carillon.sink;

import io.carillon.sink.api.RecordRefused;
import io.carillon.sink.api.SinkMessage;
import io.carillon.sink.api.SinkTarget;
import io.carillon.sink.api.WriteTimedOut;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Writes batches in order, and bisects a refused one until a single message remains. One thread.
 */
final class BatchWriter {
    /** The oldest message is refused and has to be retried, within that time at the latest. */
    record Stall(String reason, long delayMillisMax) {}

    private final Backlog backlog;
    private final BatchLimit limit;
    private final Diagnosis diagnosis;
    private final LongSupplier nanoTime;

    BatchWriter(Backlog backlog, int batchMax, LongSupplier nanoTime) {
        this.backlog = backlog;
        this.limit = new BatchLimit(batchMax);
        this.diagnosis = new Diagnosis(backlog, nanoTime);
        this.nanoTime = nanoTime;
    }

    /** Delivers or rejects the oldest messages of the queue, until it stalls or has to stop. */
    Optional<Stall> write(SinkTarget target, List<SinkMessage> messages)
            throws IOException, QueueLost, InterruptedException {
        try {
            return writeParts(target, messages);
        } catch (IOException e) {
            diagnosis.targetFailed();
            throw e;
        }
    }

    private Optional<Stall> writeParts(SinkTarget target, List<SinkMessage> messages)
            throws IOException, QueueLost, InterruptedException {
        // The ends of the pending parts, nearest first.
        Deque<Integer> ends = new ArrayDeque<>(List.of(messages.size()));
        int at = 0;
        boolean proceed = true;
        while (at < messages.size() && proceed && !backlog.isStopped()) {
            while (ends.getFirst() <= at) {
                ends.pop();
            }
            SinkMessage first = messages.get(at);
            int size = diagnosis.suspects(first) ? 1 : Math.min(ends.getFirst() - at, limit.get());
            List<SinkMessage> part = messages.subList(at, at + size);
            try {
                deliver(target, part);
                proceed = backlog.delivered(part);
                at += size;
            } catch (RecordRefused e) {
                if (size > 1) {
                    split(ends, at, part, e.culprit());
                    continue;
                }
                switch (diagnosis.judge(target, first, e)) {
                    case Diagnosis.Retry _ -> {}
                    case Diagnosis.Reject _ -> {
                        proceed = backlog.reject(first, e.getMessage());
                        at++;
                    }
                    case Diagnosis.Wait(long millisMax) -> {
                        return Optional.of(new Stall(e.getMessage(), millisMax));
                    }
                }
            }
        }
        return Optional.empty();
    }

    private static void split(
            Deque<Integer> ends, int at, List<SinkMessage> part, @Nullable SinkMessage culprit) {
        ends.push(at + part.size());
        if (culprit == null) {
            ends.push(at + part.size() / 2);
        } else {
            int index = at + part.indexOf(culprit);
            ends.push(index + 1);
            ends.push(index);
        }
    }

    private void deliver(SinkTarget target, List<SinkMessage> part)
            throws IOException, RecordRefused {
        List<SinkMessage> unsent = diagnosis.withoutDelivered(part);
        long began = nanoTime.getAsLong();
        try {
            if (!unsent.isEmpty()) {
                target.write(unsent);
            }
        } catch (WriteTimedOut e) {
            limit.timedOut(unsent.size(), nanoTime.getAsLong() - began);
            throw e;
        }
        limit.succeeded(unsent.size(), nanoTime.getAsLong() - began);
        diagnosis.accepted(part.getLast());
    }
}
