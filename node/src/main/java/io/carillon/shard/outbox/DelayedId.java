package io.carillon.shard.outbox;

import io.carillon.shard.store.FeatureKeys;
import io.carillon.shard.store.Keys;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Identifies a delayed message. Keys and texts sort by due time.
 *
 * @param number unique among all shards; see {@link Keys#number}
 */
public record DelayedId(long dueMillis, long number) {
    public static final DelayedId FIRST = new DelayedId(0, 0);
    public static final Comparator<DelayedId> ORDER =
            Comparator.comparingLong(DelayedId::dueMillis)
                    .thenComparing(DelayedId::number, Long::compareUnsigned);

    private static final Pattern FORM = Pattern.compile("[0-9a-f]{12}-[0-9a-f]{16}");

    /** Null if the text is no ID. */
    public static @Nullable DelayedId parse(String text) {
        return FORM.matcher(text).matches()
                ? new DelayedId(
                        HexFormat.fromHexDigitsToLong(text, 0, 12),
                        HexFormat.fromHexDigitsToLong(text, 13, 29))
                : null;
    }

    public static DelayedId ofKey(byte[] key) {
        byte[] rest = FeatureKeys.restOf(key);
        return new DelayedId(Keys.numberOf(rest), Keys.placeOf(rest));
    }

    public byte[] key(FeatureKeys keys) {
        return keys.key(FeatureKeys.DELAYED, Keys.of(dueMillis, number));
    }

    public int shard() {
        return Keys.shardOf(number);
    }

    public DelayedId next() {
        return new DelayedId(dueMillis, number + 1);
    }

    @Override
    public String toString() {
        return "%012x-%016x".formatted(dueMillis, number);
    }
}
