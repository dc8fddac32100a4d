package io.carillon.api.cli;

import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import picocli.CommandLine.Model.CommandSpec;

/** The commands under all names that scripts may use. */
final class CommandNames {
    private static final Set<String> ABBREVIATIONS = Set.of("ls", "pub", "sub");

    private CommandNames() {}

    /** The direct subcommands by name, without abbreviations. */
    static Map<String, CommandSpec> below(CommandSpec command) {
        Map<String, CommandSpec> all = new TreeMap<>();
        command.subcommands().forEach((name, each) -> all.put(name, each.getCommandSpec()));
        all.entrySet()
                .removeIf(
                        each ->
                                ABBREVIATIONS.contains(each.getKey())
                                        && !each.getKey().equals(each.getValue().name()));
        return all;
    }
}
