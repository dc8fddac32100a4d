package io.carillon.net.connection;

/**
 * Behavior of other brokers that migrated clients rely on.
 *
 * @param clientIdPrefix required at the start of the ID in CONNECT; empty for any ID
 * @param dropDeniedWill drop a will that is not permitted, instead of rejecting the client
 * @param queuePrefix whether {@code $queue/FILTER} is a shared subscription
 */
public record Compatibility(
        boolean userNameAsClientId,
        String clientIdPrefix,
        boolean dropDeniedWill,
        boolean queuePrefix) {
    public static final Compatibility NONE = new Compatibility(false, "", false, false);

    /** A client's filter in standard form, which is what sessions store and other nodes see. */
    public String standardFilter(String filter) {
        return queuePrefix && filter.startsWith("$queue/") ? "$share/" + filter : filter;
    }
}
