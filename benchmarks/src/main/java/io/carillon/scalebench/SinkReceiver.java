package io.carillon.scalebench;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.function.Consumer;

/** The HTTP target of the sink. A request is a JSON array of Base64 payloads. */
final class SinkReceiver implements AutoCloseable {
    private final HttpServer server;

    SinkReceiver(String host, Consumer<byte[]> consumer) throws IOException {
        server = HttpServer.create(new InetSocketAddress(host, 0), 0);
        server.setExecutor(Thread::startVirtualThread);
        server.createContext(
                "/",
                exchange -> {
                    try (exchange) {
                        String[] parts =
                                new String(
                                                exchange.getRequestBody().readAllBytes(),
                                                StandardCharsets.UTF_8)
                                        .split("\"", -1);
                        for (int i = 1; i < parts.length; i += 2) {
                            consumer.accept(Base64.getDecoder().decode(parts[i]));
                        }
                        exchange.sendResponseHeaders(204, -1);
                    }
                });
        server.start();
    }

    int port() {
        return server.getAddress().getPort();
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
