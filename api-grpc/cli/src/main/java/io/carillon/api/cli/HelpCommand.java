package io.carillon.api.cli;

import io.carillon.api.cli.output.Cell;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.UnmatchedArgumentException;

/** Prints the help of any command. */
@Command(name = "help", description = "Shows the help of a command, with examples.")
final class HelpCommand implements Runnable {
    @ParentCommand Carillonctl ctl;

    @Parameters(
            paramLabel = "COMMAND",
            description = "A command and its subcommands, such as client show.")
    List<String> words = List.of();

    @Override
    public void run() {
        CommandLine command = ctl.commandLine();
        for (String word : words) {
            CommandLine next = command.getSubcommands().get(word);
            if (next == null) {
                throw unknown(command, word);
            }
            command = next;
        }
        command.usage(command.getOut());
    }

    /**
     * Suggests similar commands. The default message would name an argument index that is not set.
     */
    private static UnmatchedArgumentException unknown(CommandLine parent, String word) {
        return new UnmatchedArgumentException(parent, List.of(word)) {
            private static final long serialVersionUID = 1;

            @Override
            public String getMessage() {
                return "Unknown command: '" + Cell.printable(word) + "'";
            }
        };
    }
}
