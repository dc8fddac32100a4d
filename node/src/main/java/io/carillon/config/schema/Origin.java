package io.carillon.config.schema;

/** The source of a setting, in words for a message: a file and line, a variable, an option. */
public record Origin(String text) {
    /** What no source gave. */
    public static final Origin DEFAULT = new Origin("default");

    public static Origin file(String name, int line) {
        return new Origin(name + ", line " + line);
    }

    public static Origin environment(String variable) {
        return new Origin("environment " + variable);
    }

    public static Origin commandLine(String option) {
        return new Origin("option " + option);
    }

    @Override
    public String toString() {
        return text;
    }
}
