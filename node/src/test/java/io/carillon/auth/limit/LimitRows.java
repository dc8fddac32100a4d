package io.carillon.auth.limit;

/** Opens {@link Limit#decode} to the fuzz test of access rows, which is in another package. */
public final class LimitRows {
    private LimitRows() {}

    public static Limit decode(String key, byte[] row) {
        return Limit.decode(key, row);
    }
}
