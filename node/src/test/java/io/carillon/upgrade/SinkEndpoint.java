package io.carillon.upgrade;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.JsonParser;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The target of HTTP sinks. It records what it is offered, even while it is unavailable. */
final class SinkEndpoint implements AutoCloseable {
    private final Map<String, Set<String>> offered = new HashMap<>();
    private final HttpServer server;
    private final boolean available;

    SinkEndpoint(boolean available) throws IOException {
        this.available = available;
        server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        server.createContext("/", this::receive);
        server.start();
    }

    String url(String sink) {
        return "http://127.0.0.1:" + server.getAddress().getPort() + "/" + sink;
    }

    /** In the order of arrival, without retries. */
    synchronized List<String> records(String sink) {
        return List.copyOf(offered.getOrDefault("/" + sink, Set.of()));
    }

    /** Forgets a sink's records, so that a redelivery shows. */
    synchronized void clear(String sink) {
        offered.remove("/" + sink);
    }

    private synchronized void receive(HttpExchange exchange) throws IOException {
        try (exchange) {
            String body = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
            if (!body.isEmpty()) {
                Set<String> records =
                        offered.computeIfAbsent(
                                exchange.getRequestURI().getPath(), _ -> new LinkedHashSet<>());
                JsonParser.parseString(body)
                        .getAsJsonArray()
                        .forEach(each -> records.add(each.toString()));
            }
            exchange.sendResponseHeaders(available ? 204 : 503, -1);
        }
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
