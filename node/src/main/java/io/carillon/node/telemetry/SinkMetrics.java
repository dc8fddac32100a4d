package io.carillon.node.telemetry;

import static io.carillon.metrics.Metric.Kind.COUNTER;
import static io.carillon.metrics.Metric.Kind.GAUGE;

import io.carillon.metrics.MeterTable;
import io.carillon.metrics.Table;
import io.carillon.shard.api.SinkQueueInfo;
import io.carillon.sink.SinkStatus;
import java.util.Map;

/** The numbers of each sink, for the queues that this node leads. */
public final class SinkMetrics {
    private SinkMetrics() {}

    public static Table table(Map<String, SinkStatus> sinks) {
        return new MeterTable<>("sink", () -> sinks)
                .with(COUNTER, "sink.passed", "Messages that the target has", SinkStatus::passed)
                .with(
                        COUNTER,
                        "sink.retries",
                        "Failed tries to reach the target, or to write to it",
                        SinkStatus::retries)
                .with(
                        COUNTER,
                        "sink.lost",
                        "Messages that the target lost after committing them, as by a restore from backup",
                        SinkStatus::lost)
                .with(
                        COUNTER,
                        "sink.dead.letters",
                        "Messages that the target rejected or an operator skipped",
                        SinkStatus::deadLetters)
                .with(
                        GAUGE,
                        "sink.dead.letter.queue.messages",
                        "Rejected messages stored in the sink's dead-letter queues",
                        sink ->
                                sink.queues().stream()
                                        .mapToLong(each -> each.deadLetters().messages())
                                        .sum())
                .with(
                        GAUGE,
                        "sink.dead.letter.queue.bytes",
                        "Size of the sink's dead-letter queues",
                        sink ->
                                sink.queues().stream()
                                        .mapToLong(each -> each.deadLetters().bytes())
                                        .sum())
                .with(
                        COUNTER,
                        "sink.dropped",
                        "Messages dropped because the sink's queue or dead-letter queue was full",
                        SinkStatus::dropped)
                .with(
                        COUNTER,
                        "sink.refused",
                        "Messages whose publishers were refused at a full queue",
                        SinkStatus::refused)
                .with(
                        GAUGE,
                        "sink.failing.queues",
                        "Queues whose target does not take messages now",
                        SinkStatus::failingQueues)
                .with(
                        GAUGE,
                        "sink.waiting.messages",
                        "Messages that wait for the target",
                        sink -> sink.queues().stream().mapToLong(SinkQueueInfo::messages).sum())
                .with(
                        GAUGE,
                        "sink.waiting.bytes",
                        "Their bytes",
                        sink -> sink.queues().stream().mapToLong(SinkQueueInfo::bytes).sum())
                .with(
                        GAUGE,
                        "sink.oldest.age.seconds",
                        "How long the oldest of them has waited",
                        sink -> sink.oldestAgeMillis() / 1_000);
    }
}
