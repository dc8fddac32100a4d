package io.carillon.auth.source;

/**
 * A source's answer.
 *
 * @param askedAt by the {@link DecisionClock}
 * @param repeats how often the source gave the same answer before, as far as the cache knows
 */
record Dated<T>(T value, long askedAt, int repeats) {}
