package io.carillon.cluster.interest;

/**
 * An order-independent digest of a set of strings: their count, and two 64-bit sums over a
 * fingerprint of each.
 *
 * @param high the first sum; it takes no carry from {@code low}
 */
record Digest(long count, long high, long low) {
    static final Digest EMPTY = new Digest(0, 0, 0);

    Digest plus(Digest other) {
        return new Digest(count + other.count, high + other.high, low + other.low);
    }

    /** With a fingerprint added (sign 1) or removed (sign -1). */
    Digest plus(long fingerprint, int sign) {
        return new Digest(
                count + sign, high + sign * highOf(fingerprint), low + sign * lowOf(fingerprint));
    }

    static long highOf(long fingerprint) {
        long h = (fingerprint ^ 0x6a09e667f3bcc909L) * 0xbf58476d1ce4e5b9L;
        h = (h ^ (h >>> 29)) * 0x94d049bb133111ebL;
        return h ^ (h >>> 32);
    }

    static long lowOf(long fingerprint) {
        long h = (fingerprint ^ (fingerprint >>> 33)) * 0xff51afd7ed558ccdL;
        h = (h ^ (h >>> 33)) * 0xc4ceb9fe1a85ec53L;
        return h ^ (h >>> 33);
    }
}
