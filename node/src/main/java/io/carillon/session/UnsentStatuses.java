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
 * The wills and retained messages that wait for one subscriber's window. QoS 0 messages pass a full
 * window, which would leave the subscriber with the older status. So those of a will's client (P13)
 * and retained ones (P6) are held here until the status of their topic is sent. Holding other
 * topics too would overflow with a device's telemetry.
 */
public final class UnsentStatuses {
    /** The heap that one status or held message needs, without its payload. */
    public static final int OVERHEAD_BYTES = 128;

    private static final long BYTES_MAX = 4 << 20;

    /** A budget that many subscribers share. It is told of each held message. */
    public interface Memory extends QueueAccount {
        boolean isFull();

        /** So many more statuses are tracked, or fewer. */
        default void tracked(int more) {}
    }

    /** One client's messages on a topic, or without a client, all retained ones. */
    private record Flow(@Nullable String clientId, Topic topic) {}

    private record Unsent(long position, List<Flow> flows, List<Publish> followers) {}

    private final Queue<Unsent> inOrder = new ArrayDeque<>();
    private final Map<Flow, Unsent> latest = new HashMap<>();
    private final Memory memory;
    private long bytes;

    public UnsentStatuses(Memory memory) {
        this.memory = memory;
    }

    /** Beyond half of the memory, further statuses are not tracked. */
    public void add(@Nullable String willOf, boolean retained, Topic topic, long position) {
        if (inOrder.size() < BYTES_MAX / 2 / OVERHEAD_BYTES) {
            Unsent status = new Unsent(position, new ArrayList<>(1), new ArrayList<>(0));
            inOrder.add(status);
            memory.tracked(1);
            block(status, willOf, retained, topic);
        }
    }

    /** Whether a QoS 0 message has to wait. */
    public boolean blocks(@Nullable String clientId, boolean retained, Topic topic) {
        return ahead(clientId, retained, topic) != null;
    }

    /** Takes a message that has to wait. Returns false if it has to be dropped. */
    public boolean hold(@Nullable String clientId, boolean retained, Publish packet) {
        Topic topic = packet.message().topic();
        Unsent status = Objects.requireNonNull(ahead(clientId, retained, topic));
        if (bytes >= BYTES_MAX / 2 || memory.isFull()) {
            return false;
        }
        bytes += OVERHEAD_BYTES + packet.message().bytes();
        memory.added(packet.message(), false);
        status.followers().add(packet);
        block(status, clientId, retained, topic); // later messages must not overtake this one
        return true;
    }

    private @Nullable Unsent ahead(@Nullable String clientId, boolean retained, Topic topic) {
        Unsent own = clientId == null ? null : latest.get(new Flow(clientId, topic));
        Unsent any = retained ? latest.get(new Flow(null, topic)) : null;
        return own == null || (any != null && any.position() > own.position()) ? any : own;
    }

    private void block(Unsent status, @Nullable String clientId, boolean retained, Topic topic) {
        if (clientId != null) {
            block(status, new Flow(clientId, topic));
        }
        if (retained) {
            block(status, new Flow(null, topic));
        }
    }

    private void block(Unsent status, Flow flow) {
        Unsent before = latest.put(flow, status);
        if (before == null || before.position() != status.position()) {
            status.flows().add(flow);
        }
    }

    /** The number of QoS 0 messages that wait. */
    public int held() {
        return inOrder.stream().mapToInt(status -> status.followers().size()).sum();
    }

    /** Whether {@link #release} would send something. */
    boolean hasFollowersBefore(long position) {
        return bytes > 0
                && inOrder.stream()
                        .takeWhile(status -> status.position() < position)
                        .anyMatch(status -> !status.followers().isEmpty());
    }

    /** Sends what has followed the statuses before that position; true if none is left. */
    public boolean release(long position, Consumer<Publish> send) {
        while (!inOrder.isEmpty() && inOrder.element().position() < position) {
            Unsent status = inOrder.remove();
            memory.tracked(-1);
            status.flows().forEach(flow -> latest.remove(flow, status));
            for (Publish packet : status.followers()) {
                bytes -= OVERHEAD_BYTES + packet.message().bytes();
                memory.removed(packet.message(), false);
                send.accept(packet);
            }
        }
        return inOrder.isEmpty();
    }

    /** The connection has ended. */
    public void discard() {
        release(Long.MAX_VALUE, _ -> {});
    }
}
