package io.carillon.simulation.random.plan;

import io.carillon.mqtt.packet.MqttVersion;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The configuration keys of a run's nodes. Workloads add their own. */
public final class Settings {
    private static final String DISCONNECT_ON_REJECTION = "listeners.tcp.disconnectOnRejection";
    public static final String SESSION_EXPIRY_MAX = "mqtt.sessionExpiryMax";

    private final Plan plan;
    private final Map<String, String> values = new TreeMap<>();

    public Settings(Plan plan) {
        this.plan = plan;
        set("cluster.shards", plan.shards());
        set("node.initialFeatureLevel", plan.featureLevel());
        set("auth.allowAnonymous", !plan.hasUsers());
        if (plan.nodes() > 1) {
            set("cluster.enabled", true);
            set("cluster.size", plan.nodes());
            set("cluster.replicas", plan.replicas());
        }
        if (plan.has(Feature.EVICTION) || plan.has(Feature.BROADCASTS)) {
            draw("mqtt.sessions.offlineInMemory", 0, 0, 8, 32);
        }
        // CompetingStreams keeps a stream full.
        if (plan.has(Feature.STREAM_BUDGET) || plan.chance("reason codes", 50)) {
            set(DISCONNECT_ON_REJECTION, false);
        }
        if (plan.has(Feature.AGING) && plan.chance("session expiry limit", 50)) {
            set(SESSION_EXPIRY_MAX, "6d");
        }
        if (plan.has(Feature.RELAXED_FSYNC)) {
            draw("storage.fsync", "os", "10ms", "1s");
        }
        if (plan.has(Feature.TUNING)) {
            sometimes("mqtt.maxInflight", 1, 4, 20);
            sometimes("mqtt.outbound.slowReaderTimeout", "30s", "1h");
            sometimes("mqtt.receiveMax", 4, 32);
            sometimes("mqtt.batchInterval", "20ms", "50ms");
            sometimes("mqtt.connectTimeout", "3s", "20s");
            sometimes("mqtt.temporaryRefusal", "connack");
            sometimes("mqtt.publishTimeout", "8s", "15s");
            sometimes("mqtt.queue.qos0WhileOffline", true);
            sometimes("mqtt.shared.maxBacklog", 4, 50);
            sometimes("mqtt.shared.offlineTimeout", "1s", "5s");
            sometimes("mqtt.sessions.maxBytesPerUser", "64MiB");
            sometimes("provenance.filters", "data/#", "data/1");
            if (plan.nodes() > 1) {
                sometimes("cluster.compareEvery", "10s");
                sometimes("cluster.replaceAfter", "10s");
                sometimes("cluster.minorityGrace", "1s", "10s");
            }
        }
    }

    public <T> T set(String key, T value) {
        values.put(key, String.valueOf(value));
        return value;
    }

    /** Returns the removed settings, without the prefix. */
    public Map<String, String> removeBelow(String prefix) {
        Map<String, String> removed = new TreeMap<>();
        for (String key : List.copyOf(values.keySet())) {
            if (key.startsWith(prefix)) {
                removed.put(key.substring(prefix.length()), values.remove(key));
            }
        }
        return removed;
    }

    public @Nullable String get(String key) {
        return values.get(key);
    }

    public boolean has(String key) {
        return values.containsKey(key);
    }

    /** Whether such a client is disconnected on a temporary rejection, and so retransmits. */
    public boolean rejectsByClosing(MqttVersion version) {
        return !version.hasProperties() || !has(DISCONNECT_ON_REJECTION);
    }

    /**
     * How long a connection lasts at least, and at most after a rejection without a reason code.
     */
    public long rejectionMillis() {
        return 1_000
                * Long.parseLong(
                        values.getOrDefault("mqtt.publishTimeout", "30s").replace("s", ""));
    }

    public int number(String key, int otherwise) {
        return has(key) ? Integer.parseInt(values.get(key)) : otherwise;
    }

    public boolean pacesByAcknowledgements() {
        return Boolean.parseBoolean(values.get("listeners.tcp.paceByAcknowledgements"));
    }

    @SafeVarargs
    public final <T> T draw(String key, T... choices) {
        return set(key, choices[plan.between(key, 0, choices.length - 1)]);
    }

    public void sometimes(String key, Object... choices) {
        if (plan.chance("set " + key, 30)) {
            draw(key, choices);
        }
    }

    public Map<String, String> ofNode(int number) {
        Map<String, String> own = new TreeMap<>(values);
        if (plan.nodes() > 2 && plan.chance("zones", 30)) {
            own.put("cluster.zone", "zone-" + number % 3);
        }
        if (number >= plan.nodes() && plan.chance("adopted shards", 50)) {
            own.remove("cluster.shards");
            own.put("cluster.initialShards", String.valueOf(plan.shards() % 16 + 1));
        }
        return own;
    }

    @Override
    public String toString() {
        return values.toString();
    }
}
