package io.carillon.cluster.replication.raft.adapter;

import io.carillon.cluster.replication.raft.group.RaftSettings;
import io.microraft.model.message.VoteRequest;
import java.time.InstantSource;
import java.util.Random;
import java.util.function.BooleanSupplier;

/**
 * Adds the election timing that MicroRaft lacks. After granting a vote, a replica gives the
 * candidate an election timeout to take over, whereas MicroRaft would stand for election at the
 * next heartbeat. A candidate that is not elected waits for a random and growing time before it
 * starts another term, or slow votes would never count. On the shard's loop.
 */
public final class ElectionTimer {
    private static final int ROUNDS_MAX = 4;

    /** The number of heartbeats after which a leader with a broken link times out. */
    static final int SUSPECT_HEARTBEATS = 2;

    /** The head start of a leader's designated successor. */
    private static final int YIELD_HEARTBEATS = 3;

    private final InstantSource clock;
    private final long timeoutMillis;
    private final Random random;
    private final long heartbeatMillis;
    private final ElectionBackoff backoff;
    private final BooleanSupplier avoidsLeadership;
    private long endMillis;
    private long yieldEndMillis;
    private long askedMillis;
    private int rounds;
    private boolean refused;
    private boolean conceded;

    public ElectionTimer(
            InstantSource clock,
            RaftSettings.Timing timing,
            BooleanSupplier avoidsLeadership,
            Random random) {
        this.clock = clock;
        this.timeoutMillis = timing.electionTimeoutMillis();
        this.heartbeatMillis = timing.heartbeatMillis();
        this.backoff = new ElectionBackoff(timeoutMillis);
        this.avoidsLeadership = avoidsLeadership;
        this.random = random;
        this.endMillis = clock.millis();
        this.askedMillis = endMillis - 10 * timeoutMillis;
    }

    /** Gives another replica time to take over. */
    void restart() {
        leave(backoff.factor());
    }

    /**
     * Records that a vote request was sent or received. All requests are sticky, except that of a
     * leadership transfer.
     */
    void requested(VoteRequest request) {
        if (!request.isSticky()) {
            backoff.transferring(request.getTerm());
        }
    }

    /** Call it at each heartbeat while the group has a live leader. */
    void led(int term) {
        backoff.led(term, clock.millis());
        if (avoidsLeadership.getAsBoolean()) {
            leave(1);
        }
    }

    /** The leader is about to time out. */
    void suspect() {
        if (!avoidsLeadership.getAsBoolean()) {
            endMillis = clock.millis();
        }
    }

    /** Should the leader time out now, another replica stands for election first. */
    void yieldToSuccessor() {
        yieldEndMillis = clock.millis() + YIELD_HEARTBEATS * heartbeatMillis;
    }

    void stopYielding() {
        yieldEndMillis = 0;
    }

    /** Any thread. */
    int backoffFactor() {
        return backoff.factor();
    }

    /** Lets other replicas stand for election first, for this many election timeouts. */
    void leave(int timeouts) {
        endMillis = clock.millis() + timeouts * timeoutMillis;
    }

    /** True while this node must not stand for election. */
    boolean isRunning() {
        return clock.millis() < Math.max(endMillis, yieldEndMillis);
    }

    /** How long to wait for the votes of a new round; at least {@code shortest}. */
    long votesMillis(long shortest) {
        long now = clock.millis();
        rounds = now - askedMillis < 10 * timeoutMillis ? Math.min(rounds + 1, ROUNDS_MAX) : 0;
        askedMillis = now;
        refused = false;
        conceded = false;
        return shortest + random.nextLong(shortest << rounds);
    }

    /** A voter has refused this candidate, so the vote may be split. */
    void refused() {
        refused = true;
    }

    /** A better candidate stands in the same term, and gets the next one for itself. */
    void concede() {
        conceded = true;
    }

    /**
     * Returns true while votes, or a rival's next request, may merely be slow to arrive. Starting
     * another term would invalidate them.
     */
    boolean awaitsVotes() {
        return conceded
                ? clock.millis() - askedMillis < 2 * timeoutMillis
                : !refused && clock.millis() - askedMillis < timeoutMillis;
    }
}
