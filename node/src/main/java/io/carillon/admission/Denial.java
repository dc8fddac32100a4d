package io.carillon.admission;

import io.carillon.mqtt.packet.ReasonCode;

/** The admission check that a message failed, and the explanation for its publisher. */
public record Denial(PublishCheck check, String cause) {
    public static final Denial BY_ACL =
            new Denial(
                    PublishCheck.ACL,
                    "the ACL denies this message; carillonctl acl check names the rule");

    /** Not a denial yet: the caller has to ask an external source, and check again. */
    public static final Denial PENDING =
            new Denial(PublishCheck.ACL, "an authorization source has not decided yet");

    public ReasonCode reasonCode() {
        return switch (check) {
            case SIZE, USER_PROPERTIES -> ReasonCode.PACKET_TOO_LARGE;
            case QOS -> ReasonCode.QOS_NOT_SUPPORTED;
            case RETAIN -> ReasonCode.RETAIN_NOT_SUPPORTED;
            case TOPIC_BYTES,
                    TOPIC_LEVELS,
                    DELAY,
                    CONTROL_CHARACTERS,
                    CONTROL_CHARACTERS_IN_DELETE ->
                    ReasonCode.TOPIC_NAME_INVALID;
            case RESERVED_TOPIC, BRIDGE_STATE, ACL -> ReasonCode.NOT_AUTHORIZED;
            case RATE -> ReasonCode.QUOTA_EXCEEDED;
        };
    }
}
