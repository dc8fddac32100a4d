package io.carillon.api.cli;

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
                throw new UnmatchedArgumentException(command, List.of(word));
            }
            command = next;
        }
        command.usage(command.getOut());
    }
}
