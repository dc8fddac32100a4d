package io.carillon.api.cli.output;

import java.util.Map;

/**
 * The terminal, file or pipe that output goes to.
 *
 * @param terminal false for a file or a pipe
 * @param columns the line width; unlimited without a terminal
 */
public record Screen(boolean terminal, int rows, int columns, boolean colours) {
    /** Set by the launcher if its output is a terminal: rows and columns. */
    private static final String VARIABLE = "CARILLONCTL_SCREEN";

    private static final Screen NONE =
            new Screen(false, Integer.MAX_VALUE, Integer.MAX_VALUE, false);

    /** The screen that the launcher detected. */
    public static Screen of(Map<String, String> environment) {
        String[] size = environment.getOrDefault(VARIABLE, "").split(" ", 2);
        if (size.length != 2) {
            return NONE;
        }
        boolean colours =
                environment.getOrDefault("NO_COLOR", "").isEmpty()
                        && !environment.getOrDefault("TERM", "dumb").equals("dumb");
        return sized(size, colours);
    }

    /** A copy with another size, in the format of {@code stty size}. */
    public Screen resized(String size) {
        String[] parts = size.strip().split(" ", 2);
        return parts.length == 2 ? sized(parts, colours) : this;
    }

    private static Screen sized(String[] size, boolean colours) {
        try {
            int rows = Integer.parseInt(size[0]);
            int columns = Integer.parseInt(size[1]);
            // Some terminals report an unknown size as 0.
            return new Screen(true, rows > 0 ? rows : 24, columns > 0 ? columns : 80, colours);
        } catch (NumberFormatException e) {
            return NONE;
        }
    }
}
