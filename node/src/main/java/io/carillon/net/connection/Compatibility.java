package io.carillon.net.connection;

import org.jspecify.annotations.Nullable;

/**
 * Behavior that some client libraries, or clients migrated from other brokers, rely on.
 *
 * @param clientIdPrefix required at the start of the ID in CONNECT; empty for any ID
 * @param dropDeniedWill drop a will that is not permitted, instead of rejecting the client
 * @param queuePrefix whether {@code $queue/FILTER} is a shared subscription
 */
public record Compatibility(
        boolean userNameAsClientId,
        String clientIdPrefix,
        boolean dropDeniedWill,
        boolean queuePrefix,
        boolean ignoreSdkSuffix,
        boolean disconnectOnRejection,
        boolean paceByAcknowledgements) {
    public static final Compatibility NONE =
            new Compatibility(false, "", false, false, false, false, false);

    /**
     * Whether a temporary rejection gets no acknowledgement, and later closes the connection so
     * that the client retransmits. MQTT 3 has no other way, and a Carillon's bridge acts on reason
     * codes.
     */
    public boolean rejectsByClosing(Client client) {
        return !client.isV5() || (disconnectOnRejection && !client.isBridge());
    }

    /**
     * The user name of CONNECT without the AWS IoT SDK's metrics; null if nothing else was sent.
     */
    public @Nullable String userName(@Nullable String sent) {
        if (!ignoreSdkSuffix || sent == null) {
            return sent;
        }
        int query = sent.indexOf('?');
        int suffix = Math.max(sent.lastIndexOf("?SDK="), sent.lastIndexOf("&SDK="));
        if (query < 0 || suffix < query) {
            return sent;
        }
        return suffix == 0 ? null : sent.substring(0, suffix);
    }

    /** A client's filter in standard form, which is what sessions store and other nodes see. */
    public String standardFilter(String filter) {
        return queuePrefix && filter.startsWith("$queue/") ? "$share/" + filter : filter;
    }
}
