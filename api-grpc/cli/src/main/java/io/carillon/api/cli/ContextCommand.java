package io.carillon.api.cli;

import io.carillon.api.cli.connect.Contexts;
import io.carillon.api.cli.output.Table;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

/** Commands for named connection settings. */
@Command(
        name = "context",
        description = "Manages named connection settings in ~/.config/carillon/config.yaml.")
final class ContextCommand {
    @ParentCommand Carillonctl ctl;

    @Command(description = "Lists contexts; * marks the current one.")
    void list() {
        Contexts contexts = Contexts.read(ctl.environment());
        Table table = new Table("", "!CONTEXT", "!ADDRESS", "TLS", "!TOKEN FILE");
        contexts.targets()
                .forEach(
                        (name, target) ->
                                table.row(
                                        name.equals(contexts.current()) ? "*" : "",
                                        name,
                                        target.address(),
                                        target.tls() ? "yes" : "no",
                                        target.tokenFile()));
        if (table.isEmpty()) {
            ctl.out()
                    .note(
                            "No contexts. Create one: carillonctl context set NAME --address HOST:PORT");
        } else {
            table.lines(ctl.out().screen(), false)
                    .forEach(line -> ctl.out().raw(line + System.lineSeparator()));
        }
    }

    @Command(description = "Switches to a context.")
    void use(@Parameters(paramLabel = "NAME") String name) {
        Contexts.read(ctl.environment()).using(name).write();
        ctl.out().note("Switched to context " + name + ".");
    }

    @Command(
            description =
                    "Creates or updates a context from --address, --token-file, --ca and these options:")
    void set(
            @Parameters(paramLabel = "NAME") String name,
            @Option(
                            names = "--certificate",
                            paramLabel = "FILE",
                            defaultValue = "",
                            description = "Client certificate for mutual TLS (PEM).")
                    String certificate,
            @Option(
                            names = "--key",
                            paramLabel = "FILE",
                            defaultValue = "",
                            description = "Private key of the client certificate (PEM, PKCS#8).")
                    String key,
            @Option(names = "--tls", description = "Use TLS with the system trust store.")
                    boolean tls) {
        Contexts contexts =
                Contexts.read(ctl.environment())
                        .with(name, ctl.given(certificate, key, tls).withWholePaths());
        contexts.write();
        ctl.out().note("Saved in " + contexts.file() + ".");
    }

    @Command(description = "Deletes a context.")
    void delete(@Parameters(paramLabel = "NAME") String name) {
        Contexts.read(ctl.environment()).without(name).write();
        ctl.out().note("Deleted context " + name + ".");
    }
}
