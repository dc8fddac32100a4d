package io.carillon.bridge;

/**
 * Whether one direction still has to ask for the existing retained messages. Asking again costs a
 * slow link its time, and an old value may replace a newer one. After SUBACK the sending broker's
 * session holds them, except for those at QoS 0, which end with the connection.
 */
final class RetainedSync {
    /** A link that never lasts for all of them must still get to its backlog. */
    private static final int ATTEMPTS_MAX = 3;

    private static final long IN_TRANSIT_MILLIS = 3_000;
    private static final long BRIEF_MILLIS = 60_000;

    /** Later messages are updates, which look the same. */
    private static final long DURATION_MILLIS_MAX = 3_600_000;

    private boolean needed = true;
    private boolean running;
    private int attempts;
    private long postponedMillis;
    private long subscribedMillis;
    private long inTransitUntilMillis = Long.MIN_VALUE;

    boolean isNeeded() {
        return needed;
    }

    /** How long a connection must last before {@link #resume}; 0 if nothing is postponed. */
    long postponedMillis() {
        return needed ? 0 : postponedMillis;
    }

    void resume() {
        needed = true;
    }

    /** An earlier start or another node has done it. */
    void inherited() {
        needed = false;
    }

    /** One of the brokers has a new session. */
    void restart() {
        needed = true;
        attempts = 0;
        postponedMillis = 0;
    }

    void subscribed(long nowMillis) {
        running = needed;
        needed = false;
        subscribedMillis = nowMillis;
    }

    void forwardedAtQos0(long nowMillis) {
        inTransitUntilMillis = nowMillis + IN_TRANSIT_MILLIS;
    }

    /**
     * The connections have ended. Returns true if the next attempt is postponed.
     *
     * @param unsent whether retained QoS 0 messages were still waiting for the link
     */
    boolean ended(long nowMillis, boolean unsent) {
        if (!running) {
            return false;
        }
        running = false;
        long millis = nowMillis - subscribedMillis;
        boolean interrupted =
                millis < DURATION_MILLIS_MAX && (unsent || nowMillis < inTransitUntilMillis);
        needed = interrupted && millis < BRIEF_MILLIS && ++attempts < ATTEMPTS_MAX;
        postponedMillis =
                interrupted && !needed
                        ? Math.max(BRIEF_MILLIS, 2 * Math.max(millis, postponedMillis))
                        : 0;
        return postponedMillis > 0;
    }
}
