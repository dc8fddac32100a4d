package io.carillon.apps.client;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A client of one library. It reconnects to the next address after a second, and queues messages
 * meanwhile. A publish completes when it is acknowledged, or at QoS 0 when it is written.
 */
interface Connection {
    Duration RECONNECT_DELAY = Duration.ofSeconds(1);

    /** What differs from the library's defaults. */
    record Settings(
            String clientId,
            Supplier<InetSocketAddress> addresses,
            boolean persistent,
            boolean manualAcks,
            @Nullable Message will,
            int willDelaySeconds) {}

    /** Called on the library's threads. */
    interface Listener {
        void connected(boolean sessionPresent);

        /** Reports a lost connection or failed attempt, and returns whether to reconnect. */
        boolean disconnected(Throwable cause);

        void received(Message message, Runnable acknowledge);
    }

    void connect();

    CompletableFuture<?> publish(Message message);

    CompletableFuture<?> subscribe(String filter, int qos);

    CompletableFuture<?> unsubscribe(String filter);

    /** Closes the connection, if there is one, and frees the client. */
    CompletableFuture<?> close(boolean publishWill);
}
