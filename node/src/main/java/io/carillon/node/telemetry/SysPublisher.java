package io.carillon.node.telemetry;

import io.carillon.loop.AnyThread;
import io.carillon.metrics.BrokerMetrics;
import io.carillon.metrics.SysTopics;
import io.carillon.mqtt.packet.Message;
import io.carillon.mqtt.packet.MessageProperties;
import io.carillon.mqtt.packet.QoS;
import io.carillon.mqtt.packet.Topic;
import io.carillon.mqtt.packet.TopicFilter;
import io.carillon.record.RetainedRow;
import io.carillon.release.Version;
import io.carillon.shard.api.Provenance;
import io.carillon.shard.api.Publication;
import io.carillon.shard.api.RetainedPage;
import io.carillon.shard.api.RetainedQuery;
import io.carillon.shard.api.RetainedSource;
import io.carillon.shard.api.ShardRouter;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Publishes the {@code $SYS} topics periodically, and keeps the latest values for new subscribers.
 * They are only in memory, since they would be stale after a restart.
 */
@AnyThread
public final class SysPublisher implements RetainedSource {
    private final Provenance provenance;
    private final LongSupplier monotonicMillis;
    private final MessageProperties properties;
    private volatile List<RetainedRow> last = List.of();

    /** The nodes of a cluster share the topics, so each names itself in a user property. */
    public SysPublisher(
            Provenance provenance, Optional<String> clusterNode, LongSupplier monotonicMillis) {
        this.monotonicMillis = monotonicMillis;
        this.properties =
                clusterNode
                        .map(name -> MessageProperties.NONE.plus("carillon-node", name))
                        .orElse(MessageProperties.NONE);
        this.provenance = provenance;
    }

    /** Publishes now and at each interval, until the result is closed. */
    public AutoCloseable start(
            BrokerMetrics metrics,
            LongSupplier usedHeapBytes,
            ShardRouter router,
            ScheduledExecutorService timer,
            long intervalMillis) {
        SysTopics topics =
                new SysTopics(metrics, usedHeapBytes, Version.TEXT, monotonicMillis.getAsLong());
        ScheduledFuture<?> ticks =
                timer.scheduleWithFixedDelay(
                        () -> publish(topics, router), 0, intervalMillis, TimeUnit.MILLISECONDS);
        return () -> ticks.cancel(false);
    }

    @Override
    public RetainedQuery retained(TopicFilter filter) {
        return new RetainedQuery(filter, List.of(0), null);
    }

    @Override
    public void read(RetainedQuery query, Consumer<RetainedPage> sink) {
        List<RetainedRow> rows =
                last.stream()
                        .filter(row -> matches(query.filter(), row.message().topic()))
                        .toList();
        sink.accept(new RetainedPage(rows, null));
    }

    private void publish(SysTopics topics, ShardRouter router) {
        List<RetainedRow> rows =
                topics.tick(monotonicMillis.getAsLong()).entrySet().stream()
                        .map(topic -> row(topic.getKey(), topic.getValue()))
                        .toList();
        last = rows;
        for (RetainedRow row : rows) {
            router.publish(new Publication(row.message(), row.qos(), false, null), _ -> {});
        }
    }

    /** All of these topics begin with a dollar sign, which no leading wildcard matches. */
    private static boolean matches(TopicFilter filter, Topic topic) {
        if (!filter.hasWildcard()) {
            return filter.pattern().equals(topic.name());
        }
        String[] wanted = filter.levels();
        String[] levels = topic.levels();
        if (!wanted[0].equals(levels[0])) {
            return false; // [MQTT-4.7.2-1] [MQTT3-4.7.2-1]
        }
        for (int i = 1; i < wanted.length; i++) {
            if (wanted[i].equals("#")) {
                return true;
            }
            if (i == levels.length || !wanted[i].equals("+") && !wanted[i].equals(levels[i])) {
                return false;
            }
        }
        return wanted.length == levels.length;
    }

    private RetainedRow row(String topic, String payload) {
        Message message = Message.of(Topic.of(topic), payload.getBytes(StandardCharsets.UTF_8));
        return new RetainedRow(
                provenance.stamp(message.with(properties), null, null), QoS.AT_MOST_ONCE);
    }
}
