package io.carillon.admin.health;

import io.carillon.metrics.Sample;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * A node's metrics at one time.
 *
 * @param seconds of a monotonic clock
 * @param epochSeconds of the system clock
 */
record Reading(Map<String, List<Sample>> byName, long seconds, long epochSeconds) {
    static Reading of(List<Sample> samples, long seconds, long epochSeconds) {
        return new Reading(
                samples.stream().collect(Collectors.groupingBy(Sample::name)),
                seconds,
                epochSeconds);
    }
}
