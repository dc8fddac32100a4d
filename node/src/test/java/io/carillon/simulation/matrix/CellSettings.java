package io.carillon.simulation.matrix;

import io.carillon.shard.Shards;
import io.carillon.shard.api.QueueKind;
import io.carillon.shard.api.SinkSession;
import io.carillon.simulation.Testbed;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The configuration of a cell's nodes. Only the receiver has small limits. */
final class CellSettings {
    /** The name of the work queue, sink, bridge or shared group. */
    static final String NAME = "orders";

    static final int CAPACITY = 3;

    static final long OFFLINE_TIMEOUT_MILLIS = 2_000;

    private CellSettings() {}

    static Map<String, Object> of(Cell cell) {
        Map<String, Object> all = new HashMap<>();
        String filter = cell.entry().filter();
        all.put("mqtt.maxInflight", 20);
        all.put("mqtt.queue.policy", "reject-new");
        all.put("mqtt.sparkplugAware", cell.entry() == Entry.SPARKPLUG);
        all.put("delayed.enabled", true);
        all.put("listeners.tcp.disconnectOnRejection", false); // MQTT 3.x covers the default
        if (!cell.entry().version.hasProperties()) {
            all.put("mqtt.publishTimeout", "7s"); // ends a connection that has a rejection
        }
        if (cell.hasProvenance()) {
            all.put("provenance.filters", filter);
        }
        if (cell.entry() == Entry.HANDOVER_ON_TIMEOUT) {
            all.put("mqtt.shared.offlineTimeout", OFFLINE_TIMEOUT_MILLIS + "ms");
        } else if (cell.entry() == Entry.MQTT_SN) {
            all.put("listeners.sn.type", "mqttsn");
            all.put("listeners.sn.bind", "127.0.0.1:1884");
            all.put(
                    "mqttsn.users",
                    IntStream.range(0, 50)
                            .mapToObj(i -> Fixture.PUBLISHER + "-" + i + "=" + Fixture.PUBLISHER)
                            .collect(Collectors.joining(",")));
        }
        all.put("classes.backends.users", Fixture.BACKEND);
        all.put("classes.backends.whenFull", "slow");
        all.put("classes.backends.queue.maxMessages", CAPACITY);
        addReceiver(all, cell, filter);
        return all;
    }

    /** Sinks and bridges are only declared: the simulator runs their queues, not their clients. */
    private static void addReceiver(Map<String, Object> all, Cell cell, String filter) {
        Receiver receiver = cell.receiver();
        int messages = cell.condition().limitsCount() ? CAPACITY : 1_000;
        long bytes = cell.condition() == Condition.FULL_BY_BYTES ? capacityBytes(cell) : 1 << 20;
        Consumer<String> limit =
                prefix -> {
                    all.put(prefix + ".maxMessages", messages);
                    all.put(prefix + ".maxBytes", Math.max(1 << 10, bytes));
                };
        all.put("classes.receivers.users", Fixture.RECEIVER);
        all.put("classes.receivers.whenFull", receiver.isProtected() ? "slow" : "drop");
        limit.accept("classes.receivers.queue");
        if (receiver == Receiver.RETAINED_STORE) {
            int nodes = cell.clustered() ? 3 : 1; // these limits are per node
            all.put("mqtt.retained.maxMessages", messages / nodes);
            all.put("mqtt.retained.maxBytes", bytes / nodes);
        } else if (receiver == Receiver.STREAM) {
            all.put("streams." + NAME + ".filter", filter);
            all.put("streams." + NAME + ".partitions", Testbed.SHARDS);
        } else if (receiver == Receiver.WORK_QUEUE) {
            all.put("workQueues." + NAME + ".filter", filter);
            all.put("workQueues." + NAME + ".maxInflight", 4);
            limit.accept("workQueues." + NAME);
        } else if (receiver.kind == QueueKind.SINK) {
            all.put("sinks." + NAME + ".topics", filter);
            all.put("sinks." + NAME + ".http.url", "http://127.0.0.1:1/");
            limit.accept("sinks." + NAME + ".queue");
        } else if (receiver == Receiver.BRIDGE) {
            all.put("bridges." + NAME + ".topics", "data/# out 2");
            all.put("bridges." + NAME + ".remotes", "127.0.0.1:1");
            limit.accept("bridges." + NAME + ".queue");
        }
    }

    static long capacityBytes(Cell cell) {
        return CAPACITY * (payloadBytes(cell) + 90L);
    }

    /**
     * The payload size. A presence event has about 200 bytes; from 1 KiB on, a pending broadcast
     * stays on disk.
     */
    static int payloadBytes(Cell cell) {
        return cell.condition() == Condition.FULL_BY_MEMORY && cell.entry() != Entry.PRESENCE
                ? 2_000
                : 200;
    }

    static int shardOf(String key) {
        return Shards.number(key, Testbed.SHARDS);
    }

    static int receiverShard(Receiver receiver) {
        if (receiver.kind == null) {
            return shardOf("data/" + (Source.MESSAGES - 1));
        }
        return shardOf(
                receiver.kind == QueueKind.SINK
                        ? SinkSession.clientId(NAME, 0)
                        : receiver.kind.clientId(NAME));
    }
}
