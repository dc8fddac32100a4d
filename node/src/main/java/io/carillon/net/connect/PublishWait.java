package io.carillon.net.connect;

import io.carillon.loop.OnEventLoop;
import io.carillon.mqtt.packet.Publish;
import io.carillon.net.backpressure.ReadGate;
import io.carillon.net.connection.ClientConnection;
import io.carillon.shard.api.RetainedConflicts;
import java.util.HashSet;
import java.util.Set;

/**
 * Holds a PUBLISH until what the client did or saw before it has taken effect. A request must not
 * overtake the SUBSCRIBE for its response, and a retained message must not overtake the one that it
 * replaces.
 */
@OnEventLoop
final class PublishWait {
    private final ClientConnection connection;
    private final Set<Integer> packetIds = new HashSet<>(2);

    /** The client has left. Waiting would lose its messages if it reconnects meanwhile. */
    private boolean leaving;

    /** The held packet waits for the store only once, or other writers could starve it. */
    private boolean awaitedStore;

    PublishWait(ClientConnection connection) {
        this.connection = connection;
    }

    void requested(int packetId) {
        packetIds.add(packetId);
    }

    /** If true, the stage gets the packet again later. */
    boolean holds(Publish packet, String clientId) {
        if (leaving) {
            return false;
        }
        if (packetIds.isEmpty()) {
            RetainedConflicts conflicts = connection.deliveryLoop().conflicts();
            if (awaitedStore
                    || !packet.retain()
                    || conflicts == null
                    || !conflicts.couldOvertake(packet.message().topic(), clientId)) {
                awaitedStore = false;
                return false;
            }
            awaitedStore = true;
            conflicts.afterStored(this::release);
        }
        connection.gate().shutBriefly(ReadGate.Reason.ORDERING);
        connection.putBack(packet);
        return true;
    }

    /** Whether it has no state, so that the connection need not keep it. */
    boolean isIdle() {
        return packetIds.isEmpty() && !awaitedStore && !leaving;
    }

    void turnEnded() {
        if (isHolding()
                && !packetIds.isEmpty()
                && !leaving
                && (connection.isClientGone() || connection.hasPendingDisconnect())) {
            leaving = true;
            connection.gate().open(ReadGate.Reason.ORDERING);
        }
    }

    void acknowledged(int packetId) {
        if (packetIds.remove(packetId) && packetIds.isEmpty() && isHolding()) {
            release();
        }
    }

    private boolean isHolding() {
        return connection.gate().isShutFor(ReadGate.Reason.ORDERING);
    }

    /** In a task of its own, since the session may still be processing its response. */
    private void release() {
        connection.deliveryLoop().post(() -> connection.gate().open(ReadGate.Reason.ORDERING));
    }
}
