package io.carillon.api.cli;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/** The help of every command has an example, and each example is a valid call of that command. */
final class ExamplesTest {
    private static final Pattern WORD = Pattern.compile("'([^']*)'|([\\w.:/=,@-]+)|(\\S)");

    @TestFactory
    Stream<DynamicTest> eachCommandHasExamplesThatParse() {
        return tree(parser().getCommandSpec())
                .map(command -> dynamicTest(command.qualifiedName(), () -> check(command)));
    }

    private static void check(CommandSpec command) {
        StringWriter help = new StringWriter();
        command.commandLine().usage(new PrintWriter(help), CommandLine.Help.Ansi.OFF);
        List<String> examples =
                help.toString()
                        .lines()
                        .dropWhile(line -> !line.equals("Examples:"))
                        .skip(1)
                        .takeWhile(line -> !line.isEmpty())
                        .toList();
        assertFalse(examples.isEmpty(), help::toString);
        for (String example : examples) {
            String[] words = words(example.replaceFirst("^  carillonctl ", ""));
            String called =
                    parser(words)
                            .parseArgs(words)
                            .asCommandLineList()
                            .getLast()
                            .getCommandSpec()
                            .qualifiedName();
            assertTrue((called + " ").startsWith(command.qualifiedName() + " "), example);
        }
    }

    /** Splits as a shell does, and fails on a character that a shell would interpret. */
    private static String[] words(String line) {
        return WORD.matcher(line)
                .results()
                .map(
                        word -> {
                            assertNull(word.group(3), line + " needs quotes");
                            return word.group(1) == null ? word.group(2) : word.group(1);
                        })
                .toArray(String[]::new);
    }

    private static CommandLine parser(String... words) {
        CommandLine line = new CommandLine(new Carillonctl(Map.of()));
        Subcommands.add(line, words);
        return line.setCaseInsensitiveEnumValuesAllowed(true);
    }

    private static Stream<CommandSpec> tree(CommandSpec command) {
        return Stream.concat(
                Stream.of(command),
                HelpPages.children(command).stream().flatMap(ExamplesTest::tree));
    }
}
