package io.carillon.shard.api;

import io.carillon.mqtt.packet.Puback;
import io.carillon.mqtt.packet.ReasonCode;
import io.carillon.mqtt.packet.UserProperties;
import org.jspecify.annotations.Nullable;

/**
 * How the delivery of a job ended. It travels to the queue's leader as a PUBACK that every release
 * understands. A worker's own reason code appears only in its text.
 */
public enum JobOutcome {
    DONE(ReasonCode.SUCCESS),
    /** The worker answered with an error. */
    REJECTED(ReasonCode.UNSPECIFIED_ERROR),
    /** The worker never got it, so another may. */
    NOT_SENT(ReasonCode.QUOTA_EXCEEDED);

    private final ReasonCode code;

    JobOutcome(ReasonCode code) {
        this.code = code;
    }

    public Puback encode(int packetId, @Nullable String cause) {
        return new Puback(packetId, code, cause, UserProperties.NONE);
    }

    public static JobOutcome decode(Puback report) {
        if (report.reason() == NOT_SENT.code) {
            return NOT_SENT;
        }
        return report.reason().isError() ? REJECTED : DONE;
    }
}
