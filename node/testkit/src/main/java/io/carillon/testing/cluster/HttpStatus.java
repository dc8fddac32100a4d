package io.carillon.testing.cluster;

import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Reads a node's readiness and metrics. */
public record HttpStatus(String hostAndPort) {
    private static final Pattern SEPARATOR = Pattern.compile("[{,}]");

    /** The status is 0 if the node did not respond. */
    public record Response(int status, String body) {
        /** The series with that prefix, by name and labels. */
        Map<String, Double> series(String prefix) {
            Map<String, Double> series = new HashMap<>();
            for (String line : body.split("\n", -1)) {
                int space = line.lastIndexOf(' ');
                if (line.startsWith(prefix) && space > 0) {
                    series.put(line.substring(0, space), Double.valueOf(line.substring(space + 1)));
                }
            }
            return series;
        }

        /** The sum of the series that have the selector's name and all of its labels. */
        public Optional<Double> sum(String selector) {
            List<String> wanted = List.of(SEPARATOR.split(selector));
            return series(wanted.getFirst()).entrySet().stream()
                    .filter(each -> List.of(SEPARATOR.split(each.getKey())).containsAll(wanted))
                    .map(Map.Entry::getValue)
                    .reduce(Double::sum);
        }
    }

    public Response get(String path, int timeoutMillis) {
        try {
            URI uri = URI.create("http://" + hostAndPort + path);
            HttpURLConnection connection = (HttpURLConnection) uri.toURL().openConnection();
            connection.setConnectTimeout(timeoutMillis);
            connection.setReadTimeout(timeoutMillis);
            int status = connection.getResponseCode();
            try (InputStream in =
                    status == HttpURLConnection.HTTP_OK
                            ? connection.getInputStream()
                            : connection.getErrorStream()) {
                return new Response(
                        status,
                        in == null ? "" : new String(in.readAllBytes(), StandardCharsets.UTF_8));
            }
        } catch (IOException e) {
            return new Response(0, e.toString());
        }
    }
}
