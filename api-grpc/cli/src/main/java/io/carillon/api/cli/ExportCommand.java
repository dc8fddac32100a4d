package io.carillon.api.cli;

import io.carillon.api.cli.manifest.Export;
import io.carillon.api.cli.output.Format;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;

/** Prints the manifest of a cluster. */
@Command(
        name = "export",
        description =
                "Prints users, certificate bindings, groups, ACL rules, bans, tokens, sinks, bridges, work queues and streams as YAML for `apply`. Omits secrets and what files define.")
final class ExportCommand implements Runnable {
    @ParentCommand Carillonctl ctl;

    @Option(
            names = "--only",
            split = ",",
            paramLabel = "SECTION",
            description = "Sections to export, such as sinks,bridges (default: all).")
    List<String> only = new ArrayList<>();

    @Option(
            names = "--with-hashes",
            description = "Include the password hashes of users, to copy them to another cluster.")
    boolean withHashes;

    @Option(
            names = "--owner",
            paramLabel = "LABEL",
            converter = NonEmpty.class,
            description = "Only the entries with this owner label.")
    String owner = "";

    @Override
    public void run() {
        new Export(ctl.calls(), withHashes, owner)
                .write(only, ctl.format == Format.JSON, ctl.out()::raw);
    }
}
