package io.carillon.api.cli;

import io.carillon.api.cli.output.Table;
import io.carillon.api.v1.ListLogLevelsRequest;
import io.carillon.api.v1.ListLogLevelsResponse;
import io.carillon.api.v1.LogLevel;
import io.carillon.api.v1.MaintenanceServiceGrpc;
import io.carillon.api.v1.MaintenanceServiceGrpc.MaintenanceServiceBlockingStub;
import io.carillon.api.v1.SetLogLevelRequest;
import io.carillon.api.v1.SetLogLevelResponse;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

/** Commands for the log levels of nodes. */
@Command(name = "log", description = "Shows and changes log levels.")
final class LogCommand {
    @ParentCommand Carillonctl ctl;

    @Command(description = "Lists the root log level and all overrides.")
    void list(
            @Option(
                            names = "--node",
                            paramLabel = "NODE",
                            defaultValue = "",
                            description = "Target node (default: the called node).")
                    String node) {
        ListLogLevelsResponse levels =
                stub().listLogLevels(ListLogLevelsRequest.newBuilder().setNode(node).build());
        Table table = new Table("LOGGER", "LEVEL");
        levels.getLevelsList().forEach(each -> table.row(each.getLogger(), each.getLevel()));
        ctl.out().show(levels, table);
    }

    @Command(description = "Sets a log level until the node restarts.")
    void set(
            @Parameters(
                            index = "0",
                            paramLabel = "LOGGER",
                            description = "Package or class; ROOT for all others.")
                    String logger,
            @Parameters(
                            index = "1",
                            paramLabel = "LEVEL",
                            description = "trace, debug, info, warn, error, off; or default.")
                    String level,
            @Option(
                            names = "--node",
                            paramLabel = "NODE",
                            defaultValue = "",
                            description = "Only on this node.")
                    String node) {
        String name = level.equalsIgnoreCase("default") ? "" : level.toUpperCase(Locale.ROOT);
        SetLogLevelResponse done =
                stub().setLogLevel(
                                SetLogLevelRequest.newBuilder()
                                        .setNode(node)
                                        .setLevel(
                                                LogLevel.newBuilder()
                                                        .setLogger(logger)
                                                        .setLevel(name))
                                        .build());
        ctl.out()
                .done(
                        done,
                        logger
                                + " is set to "
                                + level
                                + " on "
                                + String.join(", ", done.getNodesList())
                                + ".");
    }

    private MaintenanceServiceBlockingStub stub() {
        return MaintenanceServiceGrpc.newBlockingStub(ctl.calls());
    }
}
