package io.carillon.apps.run;

import java.util.Optional;

/**
 * The outcome of one scenario on one broker.
 *
 * @param rate deliveries per second
 * @param delayMillis the 99th percentile
 * @param lostRounds best-effort rounds that a fault interrupted
 */
public record Result(
        double rate, double delayMillis, int lostRounds, Optional<Violation> violation) {
    public boolean passed() {
        return violation.isEmpty();
    }

    /** This result, or a failed one if it misses the scenario's throughput or delay. */
    public Result judgeTiming(Scenario scenario) {
        if (passed() && rate < scenario.minRate()) {
            return failing(
                    Violation.Kind.THROUGHPUT,
                    "%.0f deliveries per second; it needs %d".formatted(rate, scenario.minRate()));
        }
        if (passed() && delayMillis > scenario.maxDelayMillis()) {
            return failing(
                    Violation.Kind.DELAY,
                    "a delay of %.0f ms; it tolerates %d"
                            .formatted(delayMillis, scenario.maxDelayMillis()));
        }
        return this;
    }

    private Result failing(Violation.Kind kind, String message) {
        return new Result(rate, delayMillis, lostRounds, Optional.of(new Violation(kind, message)));
    }
}
