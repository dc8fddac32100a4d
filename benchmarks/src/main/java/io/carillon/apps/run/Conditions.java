package io.carillon.apps.run;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Where and how long a scenario runs.
 *
 * @param duration rounds repeat for at least this long
 * @param timeout after which an expected event counts as missing
 * @param faults null if the broker stays healthy
 */
public record Conditions(
        List<InetSocketAddress> nodes,
        Duration duration,
        Duration timeout,
        @Nullable Faults faults) {
    /** Faults that are injected while a scenario runs. */
    public interface Faults {
        /** The scenario's long-lived clients are connected. Returns when the faults begin. */
        void scenarioStarted();

        boolean areOver();
    }
}
