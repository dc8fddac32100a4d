package io.carillon.api.cli;

import io.carillon.api.cli.connect.Contexts;
import io.carillon.api.cli.output.Table;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

/** The clusters that the user knows. */
@Command(
        name = "context",
        description = "Clusters by names, with how to reach them: ~/.config/carillon/config.yaml.")
final class ContextCommand {
    @ParentCommand Carillonctl ctl;

    @Command(description = "Lists the contexts; the current one has a *.")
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
                            "There is none. Make one: carillonctl context set NAME --address HOST:PORT");
        } else {
            table.lines(ctl.out().screen(), false)
                    .forEach(line -> ctl.out().raw(line + System.lineSeparator()));
        }
    }

    @Command(description = "Makes a context the current one.")
    void use(@Parameters(paramLabel = "NAME") String name) {
        Contexts.read(ctl.environment()).using(name).write();
        ctl.out().note("Now commands go to " + name + ".");
    }

    @Command(
            description =
                    "Adds a context or changes it, by --address, --token-file and --ca as well as"
                            + " these:")
    void set(
            @Parameters(paramLabel = "NAME") String name,
            @Option(
                            names = "--certificate",
                            paramLabel = "FILE",
                            defaultValue = "",
                            description = "Certificate to log in with (PEM).")
                    String certificate,
            @Option(
                            names = "--key",
                            paramLabel = "FILE",
                            defaultValue = "",
                            description = "Its private key (PEM, PKCS#8).")
                    String key,
            @Option(names = "--tls", description = "Use TLS, and trust what this system trusts.")
                    boolean tls) {
        Contexts contexts =
                Contexts.read(ctl.environment())
                        .with(name, ctl.given(certificate, key, tls).withWholePaths());
        contexts.write();
        ctl.out().note("Saved in " + contexts.file() + ".");
    }

    @Command(description = "Forgets a context.")
    void delete(@Parameters(paramLabel = "NAME") String name) {
        Contexts.read(ctl.environment()).without(name).write();
        ctl.out().note("Context " + name + " is forgotten.");
    }
}
