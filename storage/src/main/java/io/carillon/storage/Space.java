package io.carillon.storage;

/**
 * A named, ordered key space within a store (a column family in RocksDB).
 *
 * @param name lowercase letters, digits and dashes; part of the on-disk format
 */
public record Space(String name) {
    private static final int NAME_LENGTH_MAX = 64;

    public Space {
        // RocksDB's first column family is called "default". The store keeps its format marker
        // there.
        if (!isValid(name) || name.equals("default")) {
            throw new IllegalArgumentException("invalid space name: " + name);
        }
    }

    /** Without a regular expression, because followers read the names of each entry. */
    private static boolean isValid(String name) {
        for (int i = 0; i < name.length(); i++) {
            char c = name.charAt(i);
            boolean letter = c >= 'a' && c <= 'z';
            boolean digitOrDash = (c >= '0' && c <= '9') || c == '-';
            if (!letter && (i == 0 || !digitOrDash)) {
                return false;
            }
        }
        return !name.isEmpty() && name.length() <= NAME_LENGTH_MAX;
    }
}
