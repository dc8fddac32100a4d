package io.carillon.bench.client;

import java.util.List;

/**
 * The topics of one device.
 *
 * @param prefix of the whole fleet; ends in a slash
 */
public record DeviceTopics(String prefix, int device) {
    /** The filter that matches the telemetry of all devices. */
    public static String allTelemetry(String prefix) {
        return prefix + "+/telemetry";
    }

    String telemetry() {
        return prefix + device + "/telemetry";
    }

    String status() {
        return prefix + device + "/status";
    }

    List<String> filters() {
        return List.of(
                prefix + device + "/cmd/#", prefix + device + "/config", prefix + "broadcast");
    }
}
