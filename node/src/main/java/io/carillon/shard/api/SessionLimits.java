package io.carillon.shard.api;

/**
 * The limits on the memory of the durable sessions that a node leads, and the takeover policy.
 *
 * @param bytesMax all together
 * @param userBytesMax those of one user; 0 is no limit
 * @param filterBytesMax a topic filter that a session did not have before
 * @param forAnyUser true if whoever logs in with a client id gets its session, whose ever it was
 */
public record SessionLimits(
        long bytesMax, long userBytesMax, int filterBytesMax, boolean forAnyUser) {
    public static final SessionLimits NONE = new SessionLimits(Long.MAX_VALUE, 0, 65_535, false);
}
