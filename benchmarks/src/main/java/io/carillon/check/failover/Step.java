package io.carillon.check.failover;

import io.carillon.compare.CompareException;
import java.util.Arrays;
import java.util.Locale;
import java.util.stream.Collectors;

/** The steps that {@code --steps} accepts. */
enum Step {
    IDLE,
    KILL,
    STOP,
    SLOW,
    KILL_ALL;

    String label() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    static Step parse(String label) throws CompareException {
        for (Step step : values()) {
            if (step.label().equals(label)) {
                return step;
            }
        }
        throw new CompareException(
                "unknown step '%s'; --steps takes %s"
                        .formatted(
                                label,
                                Arrays.stream(values())
                                        .map(Step::label)
                                        .collect(Collectors.joining(","))));
    }
}
