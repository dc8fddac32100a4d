package io.carillon.cluster.replication;

/** Thrown if a record is not accepted; nothing has been changed then. It has no stack trace. */
public final class AppendRefused extends Exception {
    private static final long serialVersionUID = 1L;

    public enum Reason {
        /** This node does not lead the shard, or no longer under that epoch. */
        NOT_LEADER,
        /** Too many bytes are uncommitted; try again later. */
        BUSY,
        /** The store has failed, for example because the disk is full. */
        STORE_FAILED
    }

    private final Reason reason;

    public AppendRefused(Reason reason, String message) {
        super(message, null, false, false);
        this.reason = reason;
    }

    public Reason reason() {
        return reason;
    }
}
