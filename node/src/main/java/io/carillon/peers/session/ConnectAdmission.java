package io.carillon.peers.session;

import io.carillon.loop.Loop;
import io.carillon.mqtt.packet.ReasonCode;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Admits this node's CONNECTs to one shard at the rate at which the shard answers them. A reconnect
 * storm then waits here, instead of ahead of connected clients' messages in the loops and links.
 * Bounded by the listeners' connections. On the cluster loop.
 */
final class ConnectAdmission {
    /** A CONNECT may wait seconds for a takeover without costing work; it must not block others. */
    private static final long STALL_MILLIS = 500;

    private final Loop loop;
    private final int window;
    private final long waitMillisMax;
    private final Consumer<Connection> admit;
    private final LinkedHashMap<Connection, Loop.Timer> queued = new LinkedHashMap<>();
    private final Set<Connection> inFlight = new HashSet<>();
    private boolean watching;

    ConnectAdmission(Loop loop, int window, long waitMillisMax, Consumer<Connection> admit) {
        this.loop = loop;
        this.window = window;
        this.waitMillisMax = waitMillisMax;
        this.admit = admit;
    }

    void offer(Connection connection) {
        if (queued.isEmpty() && inFlight.size() < window) {
            start(connection);
            return;
        }
        queued.put(connection, loop.schedule(waitMillisMax, () -> reject(connection)));
        watch();
    }

    private void start(Connection connection) {
        inFlight.add(connection);
        connection.onAnswer = () -> answered(connection);
        admit.accept(connection);
    }

    private void answered(Connection connection) {
        if (inFlight.remove(connection) && !queued.isEmpty()) {
            loop.execute(this::fillWindow);
        }
    }

    private void fillWindow() {
        while (inFlight.size() < window && !queued.isEmpty()) {
            Map.Entry<Connection, Loop.Timer> next = queued.pollFirstEntry();
            next.getValue().cancel();
            start(next.getKey());
        }
    }

    private void watch() {
        if (watching || queued.isEmpty()) {
            return;
        }
        watching = true;
        Set<Connection> stalled = Set.copyOf(inFlight);
        loop.schedule(
                STALL_MILLIS,
                () -> {
                    watching = false;
                    inFlight.removeAll(stalled);
                    fillWindow();
                    watch();
                });
    }

    private void reject(Connection connection) {
        queued.remove(connection);
        connection
                .channel()
                .refused(
                        ReasonCode.SERVER_BUSY,
                        "too many clients are connecting at once; retry with backoff");
    }
}
