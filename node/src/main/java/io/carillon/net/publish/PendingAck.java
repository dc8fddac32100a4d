package io.carillon.net.publish;

import io.carillon.mqtt.packet.QoS;
import io.carillon.session.PublishOutcome;
import io.carillon.shard.api.Receipt;
import org.jspecify.annotations.Nullable;

/** The acknowledgement that a PUBLISH of QoS 1 or 2 waits for. */
final class PendingAck implements Receipt {
    private final AckQueue queue;
    private final int packetId;
    private final QoS qos;
    private final String topic;

    private volatile @Nullable PublishOutcome outcome;

    PendingAck(AckQueue queue, int packetId, QoS qos, String topic) {
        this.queue = queue;
        this.packetId = packetId;
        this.qos = qos;
        this.topic = topic;
    }

    @Override
    public void done(PublishOutcome outcome) {
        this.outcome = outcome;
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

    @Override
    public void notSent() {
        queue.notSent(this);
    }

    @Override
    public boolean wouldOvertake() {
        return queue.hasUnsentBesides(this);
    }

    int packetId() {
        return packetId;
    }

    QoS qos() {
        return qos;
    }

    String topic() {
        return topic;
    }

    /** Returns the outcome, or null while it is pending. */
    @Nullable PublishOutcome outcome() {
        return outcome;
    }
}
