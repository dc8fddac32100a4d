package io.carillon.config;

import io.carillon.config.node.LogConfig;
import java.util.List;

/** A configuration that the node cannot start with. Its message has a line for each problem. */
public final class ConfigException extends Exception {
    private static final long serialVersionUID = 1L;

    private final transient List<String> problems;
    private final LogConfig.Format format;

    ConfigException(List<String> problems) {
        this(problems, LogConfig.Format.TEXT);
    }

    /**
     * What is wrong with a configuration that was read.
     *
     * @param format that it has for the log
     */
    public ConfigException(List<String> problems, LogConfig.Format format) {
        super(
                "the configuration has "
                        + (problems.size() == 1 ? "a problem" : problems.size() + " problems")
                        + ":\n  "
                        + String.join("\n  ", problems),
                null,
                false,
                false);
        this.problems = List.copyOf(problems);
        this.format = format;
    }

    /** The form of the lines that the process writes, as far as it is known. */
    LogConfig.Format format() {
        return format;
    }

    /** What is wrong, where, and what would be right; one sentence each. */
    public List<String> problems() {
        return problems;
    }
}
