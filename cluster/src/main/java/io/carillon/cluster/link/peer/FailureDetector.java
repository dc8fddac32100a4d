package io.carillon.cluster.link.peer;

/**
 * Detects a silent peer by counting this node's own heartbeat intervals, so that a pause of this
 * process does not count as the peer's silence.
 */
public final class FailureDetector {
    private final int beatsMax;
    private int beats;

    public FailureDetector(int beatsMax) {
        this.beatsMax = beatsMax;
    }

    /** Restarts the count: the peer has sent something, or this node was not reading. */
    public void broken() {
        beats = 0;
    }

    /** Counts one interval. Returns true if the peer has been silent for too many. */
    public boolean beat() {
        return ++beats > beatsMax;
    }
}
