package io.carillon.session;

import io.carillon.mqtt.packet.Publish;
import io.carillon.mqtt.packet.Topic;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The wills that wait for one subscriber's window. QoS 0 messages pass a full window, so those that
 * a will's client publishes to its topic are held here until it is sent (P13). Holding other topics
 * too would overflow with a device's telemetry.
 */
public final class UnsentWills {
    private static final long BYTES_MAX = 4 << 20;
    private static final int OVERHEAD_BYTES = 128;

    private record Status(@Nullable String clientId, Topic topic) {}

    private record Unsent(Status status, long position, List<Publish> followers) {}

    private final Queue<Unsent> inOrder = new ArrayDeque<>();
    private final Map<Status, Unsent> latest = new HashMap<>();
    private long bytes;

    /** Beyond half of the memory, further wills are not tracked. */
    public void add(String clientId, Topic topic, long position) {
        if (inOrder.size() < BYTES_MAX / 2 / OVERHEAD_BYTES) {
            Unsent will = new Unsent(new Status(clientId, topic), position, new ArrayList<>(0));
            inOrder.add(will);
            latest.put(will.status(), will);
        }
    }

    public boolean has(@Nullable String clientId, Topic topic) {
        return latest.containsKey(new Status(clientId, topic));
    }

    /** Returns false if the message has to be dropped. */
    public boolean hold(@Nullable String clientId, Publish packet) {
        if (bytes >= BYTES_MAX / 2) {
            return false;
        }
        bytes += OVERHEAD_BYTES + packet.message().bytes();
        Objects.requireNonNull(latest.get(new Status(clientId, packet.message().topic())))
                .followers()
                .add(packet);
        return true;
    }

    /** Sends what has followed the wills before that position; true if no will is left. */
    public boolean release(long position, Consumer<Publish> send) {
        while (!inOrder.isEmpty() && inOrder.element().position() < position) {
            Unsent will = inOrder.remove();
            latest.remove(will.status(), will);
            for (Publish packet : will.followers()) {
                bytes -= OVERHEAD_BYTES + packet.message().bytes();
                send.accept(packet);
            }
        }
        return inOrder.isEmpty();
    }
}
