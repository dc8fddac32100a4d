package io.carillon.shard.store;

/**
 * The shard can't change its state: its store has failed, or another node leads it. No stack trace.
 */
public final class ShardStopped extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public ShardStopped(String message) {
        super(message, null, false, false);
    }
}
