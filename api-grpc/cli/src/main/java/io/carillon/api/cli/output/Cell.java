package io.carillon.api.cli.output;

import java.util.Locale;

/** A text with a colour where there are colours. */
public record Cell(String text, Colour colour) {
    /** ANSI codes. */
    public enum Colour {
        PLAIN(""),
        GOOD("32"),
        BAD("31"),
        NOTABLE("33"),
        HEAD("1");

        private final String code;

        Colour(String code) {
            this.code = code;
        }

        String paint(String text) {
            return code.isEmpty() || text.isEmpty()
                    ? text
                    : "\033[" + code + "m" + text + "\033[0m";
        }
    }

    /** A cell of anything; a name of an enum is written in words. */
    public static Cell of(Object value) {
        return switch (value) {
            case Cell cell -> cell;
            case Enum<?> name ->
                    new Cell(name.name().toLowerCase(Locale.ROOT).replace('_', ' '), Colour.PLAIN);
            default -> new Cell(printable(value.toString()), Colour.PLAIN);
        };
    }

    public static Cell good(Object value) {
        return new Cell(of(value).text(), Colour.GOOD);
    }

    public static Cell bad(Object value) {
        return new Cell(of(value).text(), Colour.BAD);
    }

    public static Cell notable(Object value) {
        return new Cell(of(value).text(), Colour.NOTABLE);
    }

    /** What clients choose must not move the cursor, or worse: U+0080 to U+009F do it, too. */
    public static String printable(String text) {
        return text.chars().anyMatch(Character::isISOControl)
                ? text.replaceAll("\\p{Cc}", "�")
                : text;
    }
}
