package io.carillon.simulation.random.check;

import io.carillon.metrics.Metric;
import io.carillon.net.connection.ClientConnection;
import io.carillon.record.Rows;
import io.carillon.record.SessionRow;
import io.carillon.session.DurableSession;
import io.carillon.shard.api.QueueKind;
import io.carillon.shard.retained.store.RetainedMessages;
import io.carillon.shard.store.EvictedKeys;
import io.carillon.shard.store.FeatureKeys;
import io.carillon.shard.store.Keys;
import io.carillon.shard.store.Spaces;
import io.carillon.simulation.random.history.Check;
import io.carillon.simulation.random.history.Findings;
import io.carillon.simulation.random.history.RunContext;
import io.carillon.simulation.random.plan.Feature;
import io.carillon.simulation.world.SimNode;
import io.carillon.storage.Cursor;
import io.carillon.storage.Space;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The rows, timers and memory of idle nodes. Nodes must return to this baseline once everything is
 * deleted.
 */
public final class Baseline {
    /** Spaces exempt from the check: they keep counters, or deduplication rows for a week. */
    private static final List<Space> LASTING =
            List.of(Spaces.COUNTERS, Spaces.ORIGINS, RetainedMessages.TOTALS);

    private static final List<Metric> GAUGES =
            List.of(
                    Metric.CLIENTS_CONNECTED,
                    Metric.SESSIONS,
                    Metric.SESSIONS_CONNECTED,
                    Metric.SESSIONS_EVICTED,
                    Metric.SESSIONS_BYTES,
                    Metric.SUBSCRIPTIONS,
                    Metric.QUEUE_OLDEST,
                    Metric.LOG_UNCOMMITTED_BYTES,
                    Metric.ROUTES_INCOMPLETE,
                    Metric.QUEUE_MESSAGES,
                    Metric.QUEUE_BYTES,
                    Metric.IN_FLIGHT_DURABLE,
                    Metric.IN_FLIGHT_TRANSIENT,
                    Metric.DELAYED_MESSAGES,
                    Metric.DELAYED_BYTES,
                    Metric.OUTBOX_MESSAGES,
                    Metric.HANDOVER_MESSAGES,
                    Metric.BROADCASTS_PENDING,
                    Metric.RETAINED_MESSAGES,
                    Metric.RETAINED_BYTES,
                    Metric.FORWARD_UNANSWERED_BYTES);

    /** The kinds of rows in {@link Spaces#COUNTERS} that belong to a session or a message. */
    private static final String FEATURE_ROWS =
            ""
                    + FeatureKeys.DELAYED
                    + FeatureKeys.DELAYED_USER
                    + FeatureKeys.OUTBOX
                    + FeatureKeys.RULE_OUTBOX
                    + FeatureKeys.RULE_OUTPUT
                    + FeatureKeys.PRESENCE
                    + FeatureKeys.LOAN
                    + FeatureKeys.GAP
                    + FeatureKeys.FORMER_FILTERS
                    + FeatureKeys.JOB_FAILURES;

    private static final Set<String> PER_CLIENT =
            Set.of(
                    ClientConnection.class.getName(),
                    DurableSession.class.getName(),
                    "io.carillon.shard.lifecycle.Deadlines$Deadline");

    /** The partitions of a work queue, sink or bridge, and the filters of each. */
    public record Queues(int partitions, int filters) {}

    private final RunContext run;
    private final Map<String, Long> before;
    private final long timers;

    public Baseline(RunContext run) {
        this.run = run;
        before = measure();
        timers = run.nodes.stream().mapToLong(SimNode::pendingTimers).max().orElseThrow();
    }

    public void check(List<Queues> remaining, Findings findings) {
        long partitions = remaining.stream().mapToLong(Queues::partitions).sum();
        long subscriptions =
                remaining.stream()
                        .mapToLong(each -> (long) each.partitions() * each.filters())
                        .sum();
        long queues = partitions + Math.min(partitions, deadLetterQueues());
        // A bridge also keeps a local connection.
        long instances = queues + (run.plan.has(Feature.BRIDGE) ? 1 : 0);
        measure()
                .forEach(
                        (what, now) -> {
                            long allowance =
                                    switch (what) {
                                        case "sessions rows", "queue-states rows" -> queues;
                                        case "SUBSCRIPTIONS", "subscriptions rows" -> subscriptions;
                                        // A session keeps the number of its last QoS 2 message.
                                        case "inbound rows" -> run.plan.has(Feature.BRIDGE) ? 1 : 0;
                                        case "SESSIONS_BYTES" ->
                                                queues * 2_000 + subscriptions * 500;
                                        default -> 0;
                                    };
                            if (now < 0
                                    || now > Math.max(allowance, before.getOrDefault(what, 0L))) {
                                findings.report(
                                        Check.BASELINE,
                                        what,
                                        "began at",
                                        before.getOrDefault(what, 0L),
                                        "and ends at",
                                        now);
                            }
                        });
        for (SimNode node : run.nodes) {
            if (!findings.hasFailed()) {
                List<HeapCensus.Found> heap = HeapCensus.reachableFrom(node.clients());
                heap.forEach(each -> Leftovers.check(each.object(), node, findings));
                List<HeapCensus.Found> left =
                        heap.stream()
                                .filter(
                                        each ->
                                                PER_CLIENT.contains(
                                                        each.object().getClass().getName()))
                                .toList();
                if (left.size() > instances) {
                    findings.report(
                            Check.BASELINE,
                            node,
                            "keeps",
                            left.size(),
                            "sessions, deadlines or connections in memory, such as",
                            left.getLast());
                }
            }
            if (node.disk().openCursors() > 0) {
                findings.report(
                        Check.BASELINE,
                        node,
                        "has left",
                        node.disk().openCursors(),
                        "cursors open");
            }
            // Leaders and peers have timers, and their numbers may have changed.
            if (node.pendingTimers()
                    > timers
                            + 4L * run.plan.shards()
                            + 4L * run.nodes.size()
                            + addedPartitions(node)) {
                findings.report(
                        Check.BASELINE,
                        node,
                        "began with",
                        timers,
                        "timers and ends with",
                        node.pendingTimers());
            }
        }
    }

    /** A node that reads a stream has a long poll, and so a timer, for each partition. */
    private static int addedPartitions(SimNode node) {
        return node.core().shards().features().streams().grown().stream()
                .mapToInt(each -> each.layout().partitions() - each.id().partitions())
                .sum();
    }

    /** Counts the dead-letter queues. A partition gets one with its first dead letter. */
    private long deadLetterQueues() {
        Set<String> ids = new HashSet<>();
        for (SimNode node : run.nodes) {
            try (Cursor cursor =
                    node.core().store().cursor(Spaces.SESSIONS, new byte[] {0}, new byte[] {-1})) {
                for (boolean more = cursor.seek(new byte[] {0}); more; more = cursor.next()) {
                    SessionRow row =
                            Rows.decodeSession(Keys.numberOf(cursor.key()), cursor.value());
                    if (QueueKind.of(row) == QueueKind.DEAD_LETTERS) {
                        ids.add(row.clientId());
                    }
                }
            }
        }
        return ids.size();
    }

    private Map<String, Long> measure() {
        Map<String, Long> values = new TreeMap<>();
        Set<ByteBuffer> seen = new HashSet<>();
        for (SimNode node : run.nodes) {
            GAUGES.forEach(
                    gauge -> values.merge(gauge.name(), node.metrics().value(gauge), Long::sum));
        }
        for (Space space : Spaces.all()) {
            seen.clear();
            for (SimNode node : run.nodes) {
                try (Cursor cursor =
                        node.core().store().cursor(space, new byte[] {0}, new byte[] {-1})) {
                    for (boolean more = cursor.seek(new byte[] {0}); more; more = cursor.next()) {
                        String kind = kindOf(node, space, cursor.key());
                        if (kind != null && seen.add(ByteBuffer.wrap(cursor.key()))) {
                            values.merge(kind + " rows", 1L, Long::sum);
                        }
                    }
                }
            }
        }
        return values;
    }

    private static @Nullable String kindOf(SimNode node, Space space, byte[] key) {
        if (space.equals(Spaces.COUNTERS)) {
            char evicted = EvictedKeys.kindOf(key);
            if (evicted == EvictedKeys.PROGRESS) {
                // A broadcast's progress row lasts as long as its session, and the sessions of
                // sinks and work queues remain.
                byte[] session = Arrays.copyOfRange(key, key.length - Long.BYTES, key.length);
                return node.core().store().get(Spaces.SESSIONS, session) == null
                        ? "orphaned broadcast progress"
                        : null;
            } else if (evicted != 0
                    && evicted != EvictedKeys.TOTALS
                    && evicted != EvictedKeys.PAGE) {
                return "eviction '" + evicted + "'";
            } else if (FEATURE_ROWS.indexOf(FeatureKeys.kindOf(key)) >= 0) {
                return "feature '" + FeatureKeys.kindOf(key) + "'";
            }
        }
        return LASTING.contains(space) ? null : space.name();
    }
}
