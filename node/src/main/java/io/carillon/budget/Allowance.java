package io.carillon.budget;

/**
 * What the free space of one volume allows its borrowers, in stored bytes.
 *
 * @param capped whether {@code bytes} limits their total. Otherwise they may add that much, and
 *     nothing is cut back, however old the measurement is.
 */
public record Allowance(boolean capped, long bytes) {
    public static final Allowance UNLIMITED = new Allowance(true, Long.MAX_VALUE);

    long limit(long borrowedBytes) {
        return capped ? bytes : borrowedBytes + Math.min(bytes, Long.MAX_VALUE - borrowedBytes);
    }
}
