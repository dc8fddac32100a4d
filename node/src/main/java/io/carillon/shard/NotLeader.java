package io.carillon.shard;

/** This node does not lead the shard that was asked: another one does, or none. No stack trace. */
public final class NotLeader extends RuntimeException {
    private static final long serialVersionUID = 1L;

    NotLeader(int shard) {
        super("this node does not lead shard " + shard, null, false, false);
    }
}
