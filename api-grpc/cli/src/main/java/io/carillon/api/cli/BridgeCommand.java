package io.carillon.api.cli;

import io.carillon.api.cli.manifest.ConnectorCalls;
import io.carillon.api.cli.output.Cell;
import io.carillon.api.cli.output.Table;
import io.carillon.api.cli.output.Texts;
import io.carillon.api.v1.Bridge;
import io.carillon.api.v1.BridgeServiceGrpc;
import io.carillon.api.v1.CheckBridgeRequest;
import io.carillon.api.v1.ConnectorCheck;
import io.carillon.api.v1.ConnectorName;
import io.carillon.api.v1.ConnectorServiceGrpc;
import io.carillon.api.v1.ListBridgesRequest;
import io.carillon.api.v1.ListBridgesResponse;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Bridges to other brokers. */
@Command(
        name = "bridge",
        description = "Manages bridges to other brokers.",
        subcommands = {DeadLetterCommand.class, SkipCommand.class})
final class BridgeCommand extends ConnectorCommand {
    @Override
    ConnectorCalls calls() {
        return ConnectorCalls.bridges(ctl.calls());
    }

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
                                    "-DEAD LETTERS",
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
                                bridge.getDeadLetters(),
                                bridge.getProblem());
                    }
                    if (table.isEmpty() && ctl.out().isForPeople()) {
                        ctl.out().note("No bridges. Define one with carillonctl bridge create.");
                    }
                    ctl.out().show(found, table);
                });
    }

    @Command(
            description = "Disconnects a bridge. Outgoing messages are queued until it is resumed.")
    void pause(@Parameters(paramLabel = "NAME") String name) {
        report(
                stub().pauseBridge(ConnectorName.newBuilder().setName(name).build()),
                "Bridge " + name + " is paused.");
    }

    @Command(description = "Resumes a paused bridge.")
    void resume(@Parameters(paramLabel = "NAME") String name) {
        report(
                stub().resumeBridge(ConnectorName.newBuilder().setName(name).build()),
                "Bridge " + name + " is resumed.");
    }

    @Command(
            description =
                    "Connects to the remote broker under a separate client ID and shows the outcome.")
    void test(@Parameters(paramLabel = "NAME") String name) {
        ConnectorCheck check =
                stub().checkBridge(CheckBridgeRequest.newBuilder().setName(name).build());
        ctl.out()
                .done(
                        check,
                        Cell.printable(check.getAnswer()) + " in " + check.getMillis() + " ms.");
    }

    private ConnectorServiceGrpc.ConnectorServiceBlockingStub stub() {
        return ConnectorServiceGrpc.newBlockingStub(ctl.calls());
    }

    private static Cell state(Bridge bridge) {
        if (bridge.getPaused()) {
            return Cell.notable("paused");
        }
        if (bridge.getConnected() && !bridge.getProblem().isEmpty()) {
            return Cell.bad("connected, retrying");
        }
        return bridge.getConnected() ? Cell.good("connected") : Cell.bad("not connected");
    }
}
