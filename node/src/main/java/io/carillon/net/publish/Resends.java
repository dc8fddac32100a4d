package io.carillon.net.publish;

import io.carillon.mqtt.packet.Publish;
import io.carillon.mqtt.packet.ReasonCode;
import io.carillon.session.PublishAttempt;
import java.util.BitSet;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the current attempt of a client that resends rejected messages. A client starts a new
 * attempt by reconnecting. A bridge instead waits for all responses, and then resends on the same
 * connection, and so do libraries that retransmit on a timer.
 */
final class Resends {

    private PublishAttempt attempt;
    private @Nullable BitSet rejectedIds;

    Resends(long attachment) {
        attempt = new PublishAttempt(attachment, 0);
    }

    PublishAttempt attempt() {
        return attempt;
    }

    /** Records a rejection that a bridge will resend. It takes 0x97 as final. */
    void answered(int packetId, ReasonCode reason) {
        if (reason.isError() && reason != ReasonCode.QUOTA_EXCEEDED) {
            if (rejectedIds == null) {
                rejectedIds = new BitSet();
            }
            rejectedIds.set(packetId);
        }
    }

    /** Returns true if the packet begins a new attempt. */
    boolean received(Publish packet) {
        if (rejectedIds == null || !packet.dup() || !rejectedIds.get(packet.packetId())) {
            return false;
        }
        restart();
        return true;
    }

    void restart() {
        rejectedIds = null;
        attempt = attempt.next();
    }
}
