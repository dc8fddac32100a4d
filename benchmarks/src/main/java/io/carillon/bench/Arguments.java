package io.carillon.bench;

import java.util.List;
import picocli.CommandLine.ParseResult;

/** The options of a subcommand as text, with the defaults of those that were left out. */
record Arguments(Subcommand command, ParseResult parsed) {

    /** The values of a repeated option are joined by commas. A switch has the empty value. */
    String value(Option option) {
        if (option.isSwitch() || !isGiven(option)) {
            return command.defaultValue(option);
        }
        List<String> values = parsed.matchedOption(option.flag()).originalStringValues();
        return String.join(",", values);
    }

    boolean isGiven(Option option) {
        return parsed.hasMatchedOption(option.flag());
    }
}
