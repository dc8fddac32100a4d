package io.carillon.api.cli;

import io.carillon.api.cli.output.Output;
import io.carillon.api.v1.Configuration;
import io.carillon.api.v1.GetConfigurationRequest;
import io.carillon.api.v1.MaintenanceServiceGrpc;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;

/** Commands that show the configuration of nodes. */
@Command(name = "config", description = "Inspects node configuration.")
final class ConfigCommand {
    @ParentCommand Carillonctl ctl;

    @Command(description = "Shows a node's effective configuration with secrets masked.")
    void show(
            @Option(
                            names = "--node",
                            paramLabel = "NODE",
                            defaultValue = "",
                            description = "Target node (default: the called node).")
                    String node) {
        Configuration configuration =
                MaintenanceServiceGrpc.newBlockingStub(ctl.calls())
                        .getConfiguration(
                                GetConfigurationRequest.newBuilder().setNode(node).build());
        Output out = ctl.out();
        if (out.isForPeople()) {
            out.raw(configuration.getYaml());
        } else {
            out.show(configuration);
        }
    }
}
