package io.carillon.apps.run;

import java.util.function.Consumer;

/**
 * An application's pattern, and what it needs from a broker.
 *
 * @param minRate deliveries per second
 * @param maxDelayMillis for the 99th percentile
 */
public record Scenario(
        String name, String description, int minRate, int maxDelayMillis, Consumer<Run> script) {}
