package io.carillon.cluster;

/**
 * One of a fixed number of parts of all durable state.
 *
 * @param number from 0, at most {@link #NUMBER_MAX}
 */
public record ShardId(int number) {
    /** Keys and frames have two bytes for it. */
    public static final int NUMBER_MAX = 65_535;

    @Override
    public String toString() {
        return "shard " + number;
    }
}
