package io.carillon.api.users;

import java.util.regex.Pattern;

/** Marks CSV cells with an apostrophe, so that a spreadsheet does not run them as formulas. */
public final class Spreadsheets {
    private static final Pattern FORMULA = Pattern.compile("'*+[=+\\-@\\t\\r]");

    private Spreadsheets() {}

    public static String escape(String cell) {
        return FORMULA.matcher(cell).lookingAt() ? "'" + cell : cell;
    }

    static String unescape(String cell) {
        return cell.startsWith("'") && FORMULA.matcher(cell).lookingAt() ? cell.substring(1) : cell;
    }
}
