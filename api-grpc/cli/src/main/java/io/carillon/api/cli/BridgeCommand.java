package io.carillon.api.cli;

import io.carillon.api.cli.output.Cell;
import io.carillon.api.cli.output.Table;
import io.carillon.api.cli.output.Texts;
import io.carillon.api.v1.Bridge;
import io.carillon.api.v1.BridgeServiceGrpc;
import io.carillon.api.v1.ListBridgesRequest;
import io.carillon.api.v1.ListBridgesResponse;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.ParentCommand;

/** Bridges to other brokers. */
@Command(name = "bridge", description = "Manages bridges to other brokers.")
final class BridgeCommand {
    @ParentCommand Carillonctl ctl;

    @Command(
            description = {
                "Lists bridges with their connection state and last error.",
                "To see the backlog for the remote broker: carillonctl queue list '$bridge/NAME'"
            })
    void list(@Mixin WatchOptions look) {
        look.run(
                ctl,
                () -> {
                    ListBridgesResponse found =
                            BridgeServiceGrpc.newBlockingStub(ctl.calls())
                                    .listBridges(ListBridgesRequest.getDefaultInstance());
                    Table table =
                            new Table(
                                    "!BRIDGE",
                                    "NODE",
                                    "REMOTE",
                                    "STATE",
                                    "-SINCE",
                                    "OUT",
                                    "IN",
                                    "REFUSED",
                                    "!PROBLEM");
                    for (Bridge bridge : found.getBridgesList()) {
                        table.row(
                                bridge.getName(),
                                bridge.getNode(),
                                bridge.getRemote(),
                                state(bridge),
                                bridge.hasSince() ? Texts.time(bridge.getSince()) : "",
                                bridge.getMessagesOut(),
                                bridge.getMessagesIn(),
                                bridge.getMessagesRefused(),
                                bridge.getProblem());
                    }
                    if (table.isEmpty() && ctl.out().isForPeople()) {
                        ctl.out()
                                .note(
                                        "No bridges. Define one with bridges.NAME in the configuration.");
                    }
                    ctl.out().show(found, table);
                });
    }

    private static Cell state(Bridge bridge) {
        return bridge.getConnected() ? Cell.good("connected") : Cell.bad("not connected");
    }
}
