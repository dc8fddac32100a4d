package io.carillon.net.publish;

import io.carillon.mqtt.packet.QoS;
import io.carillon.mqtt.packet.ReasonCode;
import io.carillon.shard.api.Receipt;
import org.jspecify.annotations.Nullable;

/** The acknowledgement that a PUBLISH of QoS 1 or 2 waits for. */
final class PendingAck implements Receipt {
    private final AckQueue queue;
    private final int packetId;
    private final QoS qos;
    private final boolean droppable;
    private volatile @Nullable ReasonCode outcome;

    PendingAck(AckQueue queue, int packetId, QoS qos) {
        this(queue, packetId, qos, true);
    }

    /**
     * @param droppable whether an exceeded quota may be acknowledged to an MQTT 3.x client
     */
    PendingAck(AckQueue queue, int packetId, QoS qos, boolean droppable) {
        this.droppable = droppable;
        this.queue = queue;
        this.packetId = packetId;
        this.qos = qos;
    }

    @Override
    public void done(ReasonCode outcome) {
        this.outcome = droppable ? outcome : Receipt.quotaAsFailure(outcome);
        queue.advance();
    }

    @Override
    public boolean isCurrent() {
        return !queue.isCleared();
    }

    @Override
    public boolean failsFast() {
        return true;
    }

    int packetId() {
        return packetId;
    }

    QoS qos() {
        return qos;
    }

    /** The outcome, or null while it is open. */
    @Nullable ReasonCode outcome() {
        return outcome;
    }
}
