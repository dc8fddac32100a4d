package io.carillon.cluster.membership;

import com.hazelcast.internal.util.Clock;
import java.util.concurrent.TimeUnit;

/**
 * A monotonic clock for Hazelcast. With the machine's clock, Hazelcast would consider a member hung
 * after its time of day was changed by a few seconds.
 */
public final class HazelcastClock extends Clock.ClockImpl {
    private final long startMillis = System.currentTimeMillis();
    private final long startNanos = System.nanoTime();

    /** Makes Hazelcast use this class. It must precede any other use of Hazelcast. */
    static void use() {
        System.setProperty("com.hazelcast.clock.impl", HazelcastClock.class.getName());
    }

    @Override
    protected long currentTimeMillis() {
        return startMillis + TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos);
    }
}
