package io.carillon.shard;

/** Thrown if this node does not lead the requested shard. Has no stack trace. */
public final class NotLeader extends RuntimeException {
    private static final long serialVersionUID = 1L;

    NotLeader(int shard) {
        super("this node does not lead shard " + shard, null, false, false);
    }
}
