package io.carillon.session;

/**
 * How many messages a session may have in flight. It doubles whenever the client answers a full
 * window within one period, and falls to what the client answers in that time. So a fast client is
 * not idle while its acknowledgements travel, and a slow member of a shared group does not sit on
 * messages. For a distant client, the period is somewhat more than its shortest round trip.
 */
final class WindowLimit {
    static final long PERIOD_MILLIS = 100;

    /** With so much in flight only the least number of messages is allowed. */
    static final long GROWN_BYTES_MAX = 256 << 10;

    /**
     * PINGRESP waits behind everything in flight. A client that suddenly slows to this many
     * messages a second must still reach it within one keep-alive, or it drops the connection.
     */
    private static final int SLOWEST_RATE = 5;

    private static final long ROUND_TRIP_MILLIS_MAX = 3_000;

    private final int least;
    private final int most;
    private final long periodMillisMin;
    private final boolean followsDistance;
    private long roundTripMillis = Long.MAX_VALUE;

    /** When a flight began that has no response yet; else negative. */
    private long flightMillis = -1;

    private boolean flightAnswered;
    private boolean started;
    private int messages;

    // Since the last change.
    private long sinceMillis;
    private int answered;
    private boolean wasFull;

    /** A keep-alive of 0 sets no bound. */
    WindowLimit(int least, int most, int keepAliveSeconds) {
        this(PERIOD_MILLIS, least, ceiling(least, most, keepAliveSeconds), keepAliveSeconds > 0);
    }

    private WindowLimit(long periodMillis, int least, int most, boolean followsDistance) {
        this.periodMillisMin = periodMillis;
        this.followsDistance = followsDistance;
        this.least = least;
        this.most = most;
        this.messages = least;
    }

    static WindowLimit withPeriod(int least, int most, long periodMillis) {
        return new WindowLimit(periodMillis, least, most, true);
    }

    static int ceiling(int least, int most, int keepAliveSeconds) {
        return keepAliveSeconds == 0
                ? most
                : Math.clamp((long) keepAliveSeconds * SLOWEST_RATE, least, most);
    }

    boolean allowsMore(int inFlight, long inFlightBytes) {
        return inFlight < least || inFlight < messages && inFlightBytes < GROWN_BYTES_MAX;
    }

    void answered() {
        answered++;
        flightAnswered = true;
    }

    /** To be called before a message is sent, or would be if the window had room. */
    void adapt(int inFlight, long nowMillis) {
        measureRoundTrip(inFlight, nowMillis);
        long periodMillis = periodMillis();
        long elapsed = nowMillis - sinceMillis;
        if (elapsed >= periodMillis || elapsed < 0) {
            change(
                    Math.min(messages, answered * periodMillis / Math.max(elapsed, periodMillis)),
                    nowMillis);
        } else if (answered >= messages && wasFull) {
            change(2L * messages, nowMillis);
        }
        wasFull |= inFlight >= messages;
    }

    private void measureRoundTrip(int inFlight, long nowMillis) {
        if (flightAnswered && flightMillis >= 0) {
            // A client that has answered everything may have done so long ago.
            if (inFlight > 0) {
                roundTripMillis = Math.clamp(nowMillis - flightMillis, 0, roundTripMillis);
            }
            flightMillis = -1;
        }
        if (inFlight == 0 || !started) {
            started = true;
            flightMillis = nowMillis;
            flightAnswered = false;
        }
    }

    private long periodMillis() {
        return followsDistance && roundTripMillis <= ROUND_TRIP_MILLIS_MAX
                ? Math.max(periodMillisMin, roundTripMillis * 3 / 2)
                : periodMillisMin;
    }

    private void change(long wanted, long nowMillis) {
        messages = Math.clamp(wanted, least, most);
        sinceMillis = nowMillis;
        answered = 0;
        wasFull = false;
    }
}
