package io.carillon.config.node;

import io.carillon.config.schema.Key;
import io.carillon.config.schema.KeyGroup;
import io.carillon.config.schema.Problems;
import io.carillon.config.schema.Section;
import io.carillon.config.schema.Types;
import io.carillon.config.schema.Units;
import io.carillon.config.schema.Values;
import java.util.Map;
import java.util.TreeMap;

/** The keys {@code workQueues.NAME.*}: a shared subscription group that owns its queue. */
public record WorkQueueConfig(
        String name,
        String filter,
        Strategy strategy,
        int inflightMax,
        long ackTimeoutMillis,
        int deliveriesMax,
        int messagesMax,
        long bytesMax) {
    /** How a worker is chosen for a message. */
    public enum Strategy {
        ROUND_ROBIN,
        LEAST_LOADED,
        STICKY_TOPIC,
        STICKY_PUBLISHER
    }

    private static final KeyGroup KEYS = new KeyGroup();
    private static final Key<String> FILTER =
            KEYS.optional(
                    "workQueues.*.filter",
                    new FilterType(),
                    "jobs/#",
                    "Topics to queue; required. Workers subscribe to $share/NAME/FILTER");
    private static final Key<Strategy> STRATEGY =
            KEYS.of(
                    "workQueues.*.strategy",
                    Types.choice(Strategy.class),
                    "round-robin",
                    "How a worker is chosen: round-robin, least-loaded, sticky-topic or sticky-publisher");
    private static final Key<Integer> INFLIGHT =
            KEYS.of(
                    "workQueues.*.maxInflight",
                    Types.integer(1, 1_000),
                    "64",
                    "Unacknowledged messages per worker");
    private static final Key<Long> ACK_TIMEOUT =
            KEYS.of(
                    "workQueues.*.ackTimeout",
                    Units.millis("1s", "1d"),
                    "5m",
                    "Time that a worker may spend on one message before it is disconnected");
    private static final Key<Integer> DELIVERIES =
            KEYS.of(
                    "workQueues.*.maxDeliveries",
                    Types.integer(1, 1_000_000),
                    "5",
                    "Failed deliveries after which a message becomes a dead letter");
    private static final Key<Integer> MESSAGES =
            KEYS.of(
                    "workQueues.*.maxMessages",
                    MqttKeys.QUEUE_MAX_MESSAGES.type(),
                    "1000000",
                    "Capacity of the queue, and of its dead-letter queue");
    private static final Key<Long> BYTES =
            KEYS.of(
                    "workQueues.*.maxBytes",
                    MqttKeys.QUEUE_MAX_BYTES.type(),
                    "1GiB",
                    "The same in bytes");

    public static final Section SECTION =
            Section.of(
                    "workQueues",
                    "Shared subscription groups with a queue of their own, by name. Set the same on all nodes.",
                    KEYS);

    public static Map<String, WorkQueueConfig> from(Values values, Problems problems) {
        Map<String, WorkQueueConfig> all = new TreeMap<>();
        values.names(SECTION.name()).forEach(name -> all.put(name, one(name, values, problems)));
        return all;
    }

    private static WorkQueueConfig one(String name, Values values, Problems problems) {
        String filter = values.find(FILTER, FILTER.path(name)).orElse("");
        if (filter.isEmpty() || filter.startsWith("$share/")) {
            String given =
                    KEYS.all().stream()
                            .map(key -> key.path(name))
                            .filter(values::isGiven)
                            .findFirst()
                            .orElseThrow();
            problems.add(
                    values.origin(given),
                    "set "
                            + FILTER.path(name)
                            + " to a topic filter without $share/, such as jobs/#");
        }
        return new WorkQueueConfig(
                name,
                filter,
                values.find(STRATEGY, STRATEGY.path(name)).orElseThrow(),
                values.find(INFLIGHT, INFLIGHT.path(name)).orElseThrow(),
                values.find(ACK_TIMEOUT, ACK_TIMEOUT.path(name)).orElseThrow(),
                values.find(DELIVERIES, DELIVERIES.path(name)).orElseThrow(),
                values.find(MESSAGES, MESSAGES.path(name)).orElseThrow(),
                values.find(BYTES, BYTES.path(name)).orElseThrow());
    }
}
