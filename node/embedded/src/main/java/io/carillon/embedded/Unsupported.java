package io.carillon.embedded;

import java.util.Map;
import java.util.Optional;

/** The keys that an embedded broker rejects. */
final class Unsupported {
    /** The reasons, by key or section. */
    private static final Map<String, String> REASONS =
            Map.of(
                    "admin", "has no admin API",
                    "cluster", "is standalone",
                    "http", "serves neither metrics nor health checks",
                    "listeners.tcp.type",
                            "uses plain MQTT on that listener; add a listener with another name",
                    "log", "logs through SLF4J; configure the loggers io.carillon there",
                    "node.dataDir", "keeps everything in memory",
                    "node.io", "has no native transport",
                    "sinks", "has no sinks",
                    "storage", "keeps everything in memory");

    private Unsupported() {}

    /** Why the key can't be set; empty if it can. */
    static Optional<String> problem(String key) {
        String section = key.split("\\.", 2)[0];
        return Optional.ofNullable(REASONS.getOrDefault(key, REASONS.get(section)))
                .map(reason -> key + " can't be set: an embedded broker " + reason);
    }
}
