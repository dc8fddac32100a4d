package io.carillon.cluster.link.peer;

/**
 * Notices a peer that says nothing, by counting heartbeats of this node: time that this process
 * slept through is no silence of the peer's.
 */
public final class FailureDetector {
    private final int beatsMax;
    private int beats;

    public FailureDetector(int beatsMax) {
        this.beatsMax = beatsMax;
    }

    /** The peer was heard, or could not be. */
    public void broken() {
        beats = 0;
    }

    /** One heartbeat has passed; true if that makes it too many. */
    public boolean beat() {
        return ++beats > beatsMax;
    }
}
