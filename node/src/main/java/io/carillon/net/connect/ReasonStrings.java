package io.carillon.net.connect;

import io.carillon.mqtt.packet.ReasonCode;
import org.jspecify.annotations.Nullable;

/** The reason strings for clients that are disconnected. */
final class ReasonStrings {
    private ReasonStrings() {}

    /** Returns the cause as the reason string, but never reveals why authentication failed. */
    static @Nullable String reasonString(ReasonCode reason, String cause) {
        return switch (reason) {
            case BAD_USER_NAME_OR_PASSWORD, NOT_AUTHORIZED, BANNED, UNSPECIFIED_ERROR -> null;
            default -> cause;
        };
    }
}
