package io.carillon.check.failover;

import io.carillon.testing.HarnessException;
import java.util.Arrays;
import java.util.Locale;
import java.util.stream.Collectors;

/** The steps that {@code --steps} accepts. */
enum Step {
    IDLE,
    KILL,
    HANG,
    STOP,
    SLOW,
    KILL_ALL;

    String label() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    static Step parse(String label) {
        for (Step step : values()) {
            if (step.label().equals(label)) {
                return step;
            }
        }
        throw new HarnessException(
                "unknown step '%s'; --steps takes %s"
                        .formatted(
                                label,
                                Arrays.stream(values())
                                        .map(Step::label)
                                        .collect(Collectors.joining(","))));
    }
}
