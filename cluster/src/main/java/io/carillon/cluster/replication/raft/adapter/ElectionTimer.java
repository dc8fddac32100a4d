package io.carillon.cluster.replication.raft.adapter;

import java.time.InstantSource;
import java.util.Random;

/**
 * Adds the election timing of Raft that MicroRaft lacks. Who has voted for another gives it an
 * election timeout to lead, where MicroRaft stands for election itself at the next heartbeat. And
 * who is not elected waits for a time of its own, longer each time, before it asks for votes in
 * another term: else votes that take longer than that never count. On the shard's loop.
 */
public final class ElectionTimer {
    private static final int ROUNDS_MAX = 3;

    private final InstantSource clock;
    private final long timeoutMillis;
    private final Random random;
    private long endMillis;
    private long askedMillis;
    private int rounds;

    public ElectionTimer(InstantSource clock, long timeoutMillis, Random random) {
        this.clock = clock;
        this.timeoutMillis = timeoutMillis;
        this.random = random;
        this.endMillis = clock.millis();
        this.askedMillis = endMillis - 10 * timeoutMillis;
    }

    /** Another is about to lead. */
    void restart() {
        leave(1);
    }

    /** Others stand for election first, for so many election timeouts. */
    void leave(int timeouts) {
        endMillis = clock.millis() + timeouts * timeoutMillis;
    }

    /** True while this node does not stand for election. */
    boolean isRunning() {
        return clock.millis() < endMillis;
    }

    /** How long to wait for votes that are being asked for; at least that long. */
    long votesMillis(long shortest) {
        long now = clock.millis();
        rounds = now - askedMillis < 10 * timeoutMillis ? Math.min(rounds + 1, ROUNDS_MAX) : 0;
        askedMillis = now;
        return shortest + random.nextLong(shortest << rounds);
    }
}
