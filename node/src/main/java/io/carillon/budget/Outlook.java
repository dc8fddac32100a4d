package io.carillon.budget;

import io.carillon.budget.ShardUsage.Debt;

/**
 * What the budget means for one debt.
 *
 * @param excessBytes how much of it exceeds the budget
 * @param fill the fraction of the budget that it uses, together with those that are cut back later
 * @param secondsLeft until that fraction reaches 1, at the current growth
 */
public record Outlook(long excessBytes, double fill, long secondsLeft) {
    private static final long YEAR_SECONDS = 365L * 24 * 3_600;

    public static final Outlook SAFE = new Outlook(0, 0, YEAR_SECONDS);

    /** The outlook of a debt, given its sum with those that are cut back later. */
    static Outlook of(Debt debt, Debt sum, long limitBytes) {
        long room = limitBytes - sum.bytes();
        if (room <= 0) {
            return new Outlook(Math.min(-room, debt.bytes()), 1, 0);
        }
        long seconds = sum.growthPerSecond() > 0 ? room / sum.growthPerSecond() : YEAR_SECONDS;
        return new Outlook(0, (double) sum.bytes() / limitBytes, Math.min(seconds, YEAR_SECONDS));
    }

    Outlook worst(Outlook other) {
        return new Outlook(
                Math.max(excessBytes, other.excessBytes),
                Math.max(fill, other.fill),
                Math.min(secondsLeft, other.secondsLeft));
    }
}
