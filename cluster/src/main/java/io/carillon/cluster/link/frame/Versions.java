package io.carillon.cluster.link.frame;

import java.util.OptionalInt;

/** The versions of the protocol that a node speaks. Two nodes use the highest that both do. */
public record Versions(int min, int max) {
    public static final Versions OURS = new Versions(2, 7);

    /** From this version on large frames go in parts, so that any size is taken. */
    public static final int PARTS = 3;

    /** From this version on a node reads several publications in one message. */
    public static final int BATCHES = 4;

    /** From this version on nodes exchange health reports. */
    public static final int HEALTH = 5;

    /** From this version on a node supports feature level 2. */
    public static final int FEATURE_LEVEL_2 = 6;

    /** From this version on a node supports feature level 3. */
    public static final int FEATURE_LEVEL_3 = 7;

    public OptionalInt highestCommon(Versions other) {
        int common = Math.min(max, other.max);
        return common >= Math.max(min, other.min) ? OptionalInt.of(common) : OptionalInt.empty();
    }

    @Override
    public String toString() {
        return min == max ? Integer.toString(min) : min + " to " + max;
    }
}
