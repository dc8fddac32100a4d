package io.carillon.session;

import io.carillon.mqtt.packet.Publish;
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
 * The wills that wait for one subscriber's window. QoS 0 messages pass a full window, so those of a
 * will's client are held here until it is sent (P13).
 */
public final class UnsentWills {
    private static final long BYTES_MAX = 4 << 20;
    private static final int OVERHEAD_BYTES = 128;

    private record Unsent(String clientId, long position, List<Publish> followers) {}

    private final Queue<Unsent> inOrder = new ArrayDeque<>();
    private final Map<String, Unsent> latest = new HashMap<>();
    private long bytes;

    /** Beyond half of the memory, further wills are not tracked. */
    public void add(String clientId, long position) {
        if (inOrder.size() < BYTES_MAX / 2 / OVERHEAD_BYTES) {
            Unsent will = new Unsent(clientId, position, new ArrayList<>(0));
            inOrder.add(will);
            latest.put(clientId, will);
        }
    }

    public boolean has(@Nullable String clientId) {
        return latest.containsKey(clientId);
    }

    /** Returns false if the message has to be dropped. */
    public boolean hold(@Nullable String clientId, Publish packet) {
        if (bytes >= BYTES_MAX / 2) {
            return false;
        }
        bytes += OVERHEAD_BYTES + packet.message().bytes();
        Objects.requireNonNull(latest.get(clientId)).followers().add(packet);
        return true;
    }

    /** Sends what has followed the wills before that position; true if no will is left. */
    public boolean release(long position, Consumer<Publish> send) {
        while (!inOrder.isEmpty() && inOrder.element().position() < position) {
            Unsent will = inOrder.remove();
            latest.remove(will.clientId(), will);
            for (Publish packet : will.followers()) {
                bytes -= OVERHEAD_BYTES + packet.message().bytes();
                send.accept(packet);
            }
        }
        return inOrder.isEmpty();
    }
}
