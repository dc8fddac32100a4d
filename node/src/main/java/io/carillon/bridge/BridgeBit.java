package io.carillon.bridge;

/**
 * Whether to set Mosquitto's bridge bit in an MQTT 3.1.1 CONNECT. Some brokers respond to it by
 * closing the connection, as a bad link does too. Without the bit, messages echo and lose their
 * retain flag, so it is given up only if it has made the difference several times.
 */
final class BridgeBit {
    private static final int CONFIRMATIONS = 3;

    private boolean set;
    private boolean settled;
    private int acceptedWithout;

    BridgeBit(boolean applies) {
        set = applies;
        settled = !applies;
    }

    boolean isSet() {
        return set;
    }

    void rejected() {
        set = false;
        settled = true;
    }

    void unanswered() {
        set ^= !settled;
    }

    /** A CONNECT was accepted. Returns false if the bit should be tried again first. */
    boolean accepted() {
        settled = settled || set || ++acceptedWithout == CONFIRMATIONS;
        set |= !settled;
        return settled;
    }
}
