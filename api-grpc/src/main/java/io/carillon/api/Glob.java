package io.carillon.api;

import java.util.function.Predicate;

/** A text pattern in which * matches any characters. An empty pattern matches everything. */
public final class Glob implements Predicate<String> {
    private final String pattern;
    private final String[] parts;

    public Glob(String pattern) {
        this.pattern = pattern;
        this.parts = pattern.split("\\*", -1);
    }

    /** True if it matches only the pattern's own text. */
    public boolean isExact() {
        return parts.length == 1 && !pattern.isEmpty();
    }

    /** What every matching text starts with. */
    public String prefix() {
        return parts[0];
    }

    @Override
    public boolean test(String text) {
        if (pattern.isEmpty()) {
            return true;
        }
        if (parts.length == 1) {
            return text.equals(pattern);
        }
        String last = parts[parts.length - 1];
        if (!text.startsWith(parts[0])) {
            return false;
        }
        int from = parts[0].length();
        for (int i = 1; i < parts.length - 1; i++) {
            int found = text.indexOf(parts[i], from);
            if (found < 0) {
                return false;
            }
            from = found + parts[i].length();
        }
        return text.length() - last.length() >= from && text.endsWith(last);
    }
}
