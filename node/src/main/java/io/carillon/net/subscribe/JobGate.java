package io.carillon.net.subscribe;

import io.carillon.loop.OnEventLoop;
import io.carillon.mqtt.packet.Packet;
import io.carillon.net.connection.ClientConnection;
import io.carillon.shard.api.SessionOwner;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Holds a leader's jobs while this node has no lease. The worker may have been taken over on
 * another node, which the queue's leader does not know. Bounded by the worker's window.
 */
@OnEventLoop
final class JobGate {
    private static final long POLL_MILLIS = 50;

    private final ClientConnection connection;
    private final SessionOwner sessions;
    private final Consumer<Packet> receiver;
    private final Queue<Packet> held = new ArrayDeque<>(0);
    private boolean polling;

    JobGate(ClientConnection connection, SessionOwner sessions, Consumer<Packet> receiver) {
        this.connection = connection;
        this.sessions = sessions;
        this.receiver = receiver;
    }

    /**
     * @param leased whether the node had its lease before this call was posted
     */
    void pass(List<Packet> packets, boolean leased) {
        if (leased && !polling) {
            packets.forEach(receiver);
            return;
        }
        held.addAll(packets);
        if (!polling) {
            polling = true;
            poll();
        }
    }

    /** The next leader offers the jobs again. */
    void clear() {
        held.clear();
    }

    private void poll() {
        if (sessions.holdsLease()) {
            // Behind the disconnects that precede a new lease.
            connection.deliveryLoop().post(this::release);
        } else if (!connection.isClosed()) {
            var _ =
                    connection
                            .deliveryLoop()
                            .loop()
                            .schedule(this::poll, POLL_MILLIS, TimeUnit.MILLISECONDS);
        }
    }

    private void release() {
        polling = false;
        while (!held.isEmpty()) {
            receiver.accept(held.remove());
        }
    }
}
