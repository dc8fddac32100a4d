package io.carillon.simulation.random.history;

import java.util.BitSet;

/** When something was disturbed. Checks that depend on timing apply only to the time between. */
public final class Timeline {
    /** Later than any event, and safe to add to. */
    public static final long NEVER = Integer.MAX_VALUE;

    public static final int SLOT_MILLIS = 100;

    private final BitSet disturbed = new BitSet();

    public void disturb(long fromMillis, long toMillis) {
        disturbed.set(slot(fromMillis), slot(toMillis) + 1);
    }

    public boolean isCalm(long fromMillis, long toMillis) {
        int next = disturbed.nextSetBit(slot(fromMillis));
        return next < 0 || next > slot(toMillis);
    }

    /** The end of the first undisturbed period of that length. It may be in the future. */
    public long afterCalm(long fromMillis, long millis) {
        long start = fromMillis;
        while (!isCalm(start, start + millis)) {
            start = (long) disturbed.nextClearBit(disturbed.nextSetBit(slot(start))) * SLOT_MILLIS;
        }
        return start + millis;
    }

    private static int slot(long millis) {
        return (int) (Math.max(0, millis) / SLOT_MILLIS);
    }
}
