package io.carillon.metadata;

import java.util.Comparator;

/**
 * A stored value.
 *
 * @param value must not be modified
 * @param revision positive; grows with each write of this key, also across a deletion
 */
@SuppressWarnings("ArrayRecordComponent")
public record MetadataRow(String key, byte[] value, long revision) {
    /** The order of scans: by UTF-8 bytes. */
    public static final Comparator<String> KEY_ORDER = MetadataRow::compareCodePoints;

    private static int compareCodePoints(String left, String right) {
        for (int i = 0; i < Math.min(left.length(), right.length()); i++) {
            if (left.charAt(i) != right.charAt(i)) {
                return Integer.compare(left.codePointAt(i), right.codePointAt(i));
            }
        }
        return Integer.compare(left.length(), right.length());
    }
}
