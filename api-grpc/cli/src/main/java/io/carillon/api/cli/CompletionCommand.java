package io.carillon.api.cli;

import picocli.AutoComplete;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.ParentCommand;

/** Completion of commands and options by the user's shell. */
@Command(
        name = "completion",
        description = {
            "Prints a shell completion script.",
            "  source <(carillonctl completion bash)",
            "  source <(carillonctl completion zsh)"
        })
final class CompletionCommand {
    @ParentCommand Carillonctl ctl;

    @Command(description = "For bash.")
    void bash() {
        write();
    }

    @Command(description = "For zsh.")
    void zsh() {
        // The script enables zsh's compatibility with bash completions.
        write();
    }

    private void write() {
        CommandLine line = ctl.commandLine();
        ctl.out().raw(AutoComplete.bash(line.getCommandName(), line));
    }
}
