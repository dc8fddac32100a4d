package io.carillon.text;

import java.util.regex.Pattern;

/** Quotes an argument of a command that an operator will paste into a shell. */
public final class ShellWord {
    private static final Pattern PLAIN = Pattern.compile("[\\w.:/@%+=][\\w.:/@%+=-]*");

    private ShellWord() {}

    public static String of(String text) {
        return PLAIN.matcher(text).matches() ? text : "'" + text.replace("'", "'\\''") + "'";
    }
}
