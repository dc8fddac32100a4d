package io.carillon.cluster.link.message;

import io.carillon.cluster.NodeId;

/** Fails a call that has no result. It has no stack trace. */
public final class CallFailed extends Exception {
    private static final long serialVersionUID = 1L;

    public enum Reason {
        /** The peer is not connected, or has disconnected. It may have executed the call. */
        DOWN,
        /** No response arrived in time. The peer may have executed the call. */
        TIMEOUT,
        /** Too many calls to this peer are open or queued. Nothing was sent. */
        BUSY,
        /** The peer has rejected the call, and the message has its reason. */
        REFUSED
    }

    private final Reason reason;

    public CallFailed(Reason reason, NodeId peer, String why) {
        super("call to node " + peer + " failed: " + why, null, false, false);
        this.reason = reason;
    }

    public Reason reason() {
        return reason;
    }
}
