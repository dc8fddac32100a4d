package io.carillon.config;

import io.carillon.config.schema.Items;
import io.carillon.config.schema.Types;
import io.carillon.text.YamlText;
import java.util.List;

/** Writes keys as nested YAML, one after the other; keys of one parent must come together. */
final class YamlWriter {
    /** Selects the lines that begin with {@code #}, so that they show a key without setting it. */
    enum Style {
        ACTIVE,
        KEY_COMMENTED,
        /** The name above the key too, but not the section. */
        NAME_COMMENTED
    }

    private final StringBuilder out = new StringBuilder();
    private List<String> parents = List.of();

    /** A line of comment at that depth. */
    void comment(int depth, String text) {
        out.append("  ".repeat(depth)).append("# ").append(text).append('\n');
    }

    void blank() {
        out.append('\n');
    }

    /** Opens what stands above the key, as far as it isn't open. */
    void parents(String path, Style style) {
        List<String> segments = List.of(path.split("\\."));
        List<String> above = segments.subList(0, segments.size() - 1);
        int same = 0;
        while (same < Math.min(above.size(), parents.size())
                && above.get(same).equals(parents.get(same))) {
            same++;
        }
        for (int depth = same; depth < above.size(); depth++) {
            out.append("  ".repeat(depth))
                    .append(style == Style.NAME_COMMENTED && depth > 0 ? "#" : "")
                    .append(above.get(depth))
                    .append(":\n");
        }
        parents = above;
    }

    /**
     * A key and its value below its parents, and a remark at the end of the line unless empty.
     *
     * @param value in YAML, see {@link #value}
     */
    void entry(String path, String value, Style style, String remark) {
        parents(path, style);
        out.append("  ".repeat(parents.size()))
                .append(style == Style.ACTIVE ? "" : "#")
                .append(path.substring(path.lastIndexOf('.') + 1))
                .append(": ")
                .append(value)
                .append(remark.isEmpty() ? "" : " # " + remark)
                .append('\n');
    }

    /**
     * A value as YAML in which text stays text: whoever reads it takes neither 0123 for a number
     * nor off for a boolean.
     *
     * @param text its form
     */
    static String value(Object value, String text) {
        boolean yesOrNo = value instanceof Boolean || value instanceof Enum<?>;
        if (value instanceof Number || (yesOrNo && Types.BOOLEAN.takes().contains(text))) {
            return text;
        }
        List<String> items = value instanceof List<?> ? Items.split(text) : List.of();
        return items.stream().anyMatch(item -> item.indexOf(',') >= 0)
                ? YamlText.list(items.stream().map(String::strip).toList())
                : YamlText.text(text);
    }

    @Override
    public String toString() {
        return out.toString();
    }
}
