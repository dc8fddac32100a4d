package io.carillon.cluster.membership;

import com.hazelcast.internal.util.Clock;
import java.util.concurrent.TimeUnit;

/**
 * Hazelcast's clock, in place of the machine's: nobody sets it. Else it would take a member whose
 * time of day is set by seconds for one that hangs.
 */
public final class HazelcastClock extends Clock.ClockImpl {
    private final long startMillis = System.currentTimeMillis();
    private final long startNanos = System.nanoTime();

    /** Has Hazelcast make one. Before any other call of it. */
    static void use() {
        System.setProperty("com.hazelcast.clock.impl", HazelcastClock.class.getName());
    }

    @Override
    protected long currentTimeMillis() {
        return startMillis + TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos);
    }
}
