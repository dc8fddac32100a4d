package io.carillon.nodes;

import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Reads a node's status over HTTP.
 *
 * @param hostAndPort where it is asked
 */
record Status(String hostAndPort) {
    private static final int TIMEOUT_MILLIS = 2_000;
    private static final String MAY_BE_STOPPED = "may be stopped for good";

    private record Answer(boolean isSuccess, String body) {}

    boolean isReady() {
        Answer answer = get("/health/ready");
        return answer != null && answer.isSuccess();
    }

    /** True once it was asked to leave and has given its part of the cluster up. */
    boolean mayBeStopped() {
        Answer answer = get("/health/ready");
        return answer != null && answer.body().contains(MAY_BE_STOPPED);
    }

    /** The sum of a metric's series, or 0 if it has none. */
    double metric(String name) {
        return series(name).entrySet().stream()
                .filter(each -> each.getKey().equals(name) || each.getKey().startsWith(name + "{"))
                .mapToDouble(Map.Entry::getValue)
                .sum();
    }

    Map<String, Double> series(String prefix) {
        Answer answer = get("/metrics");
        Map<String, Double> series = new HashMap<>();
        if (answer != null) {
            for (String line : answer.body().split("\n", -1)) {
                int space = line.lastIndexOf(' ');
                if (line.startsWith(prefix) && space > 0) {
                    series.put(line.substring(0, space), Double.valueOf(line.substring(space + 1)));
                }
            }
        }
        return series;
    }

    /** What it answers, or null if it does not. */
    private @Nullable Answer get(String path) {
        try {
            URI uri = URI.create("http://" + hostAndPort + path);
            HttpURLConnection connection = (HttpURLConnection) uri.toURL().openConnection();
            connection.setConnectTimeout(TIMEOUT_MILLIS);
            connection.setReadTimeout(TIMEOUT_MILLIS);
            boolean success = connection.getResponseCode() == HttpURLConnection.HTTP_OK;
            try (InputStream in =
                    success ? connection.getInputStream() : connection.getErrorStream()) {
                String body =
                        in == null ? "" : new String(in.readAllBytes(), StandardCharsets.UTF_8);
                return new Answer(success, body);
            }
        } catch (IOException e) {
            return null;
        }
    }
}
