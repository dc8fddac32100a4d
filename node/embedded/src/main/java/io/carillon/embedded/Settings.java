package io.carillon.embedded;

import io.carillon.config.ConfigException;
import io.carillon.config.ConfigReader;
import io.carillon.config.EffectiveConfig;
import io.carillon.config.schema.Origin;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The configuration of an embedded broker: a caller's settings over defaults that suit tests. */
final class Settings {
    private static final List<String> DEFAULTS =
            List.of(
                    "listeners.tcp.bind=127.0.0.1:0",
                    "listeners.websocket.bind=127.0.0.1:0",
                    "admin.enabled=false",
                    "http.enabled=false",
                    "node.io=nio",
                    "node.eventLoops=2",
                    // Fits the usual open-file limits, which avoids a warning at each start.
                    "mqtt.maxConnections=5000",
                    // There is no disk whose free space would limit them.
                    "mqtt.retained.maxMessages=1000000",
                    "mqtt.retained.maxBytes=1GiB",
                    // A breakpoint is not overload, and the heap belongs to the application.
                    "mqtt.overload.loopDelay=off",
                    "mqtt.overload.heapPercent=off");

    /** The prefix of the reader's errors, which is removed because there is no such option here. */
    private static final String ORIGIN = Origin.commandLine("--set") + ": ";

    private Settings() {}

    /**
     * Reads the settings. It ignores environment variables, so that a test behaves the same
     * everywhere.
     *
     * @throws IllegalArgumentException with a line for each problem
     */
    static EffectiveConfig read(Map<String, String> settings) {
        List<String> sets = new ArrayList<>(DEFAULTS);
        List<String> problems = new ArrayList<>();
        for (Map.Entry<String, String> setting : new TreeMap<>(settings).entrySet()) {
            String key = setting.getKey().strip();
            sets.add(key + "=" + setting.getValue());
            Unsupported.problem(key).or(() -> Library.problem(key)).ifPresent(problems::add);
        }
        if (!problems.isEmpty()) {
            throw refused(problems);
        }
        try {
            return new ConfigReader(Map.of(), "embedded").read(Optional.empty(), sets);
        } catch (ConfigException e) {
            throw refused(e.problems().stream().map(each -> each.replace(ORIGIN, "")).toList());
        }
    }

    private static IllegalArgumentException refused(List<String> problems) {
        return new IllegalArgumentException(
                "carillon cannot start with these settings:\n  " + String.join("\n  ", problems));
    }
}
