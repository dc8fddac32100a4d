package io.carillon.api.cli;

import io.carillon.api.v1.ClientServiceGrpc;
import io.carillon.api.v1.ClientServiceGrpc.ClientServiceBlockingStub;
import io.carillon.api.v1.DisconnectClientRequest;
import io.carillon.api.v1.DisconnectClientResponse;
import io.carillon.api.v1.ListClientsResponse;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

/** Clients and their connections. */
@Command(name = "client", description = "Inspects connected and offline clients.")
final class ClientCommand {
    @ParentCommand Carillonctl ctl;

    @Command(description = "Lists clients. In filters, * matches any characters.")
    void list(@Mixin Listing listing, @Mixin ClientFilter filter) {
        list(ctl, listing, filter);
    }

    static void list(Carillonctl ctl, Listing listing, ClientFilter filter) {
        listing.run(
                ctl,
                () -> {
                    ListClientsResponse found =
                            listing.read(
                                    ctl,
                                    filter.request(),
                                    ClientServiceGrpc.newBlockingStub(ctl.calls())::listClients);
                    ctl.out().show(found, ClientTables.list(found.getClientsList()));
                });
    }

    @Command(
            description =
                    "Shows a client's connection, session and queue, and why it was last disconnected, rejected or denied.")
    void show(@Mixin WatchOptions look, @Parameters(paramLabel = "CLIENT") String clientId) {
        look.run(ctl, () -> new ClientScreen(ctl).show(clientId));
    }

    @Command(
            description =
                    "Disconnects a client and publishes its will. Its session is kept and it may reconnect.")
    void disconnect(
            @Parameters(paramLabel = "CLIENT") String clientId,
            @Option(
                            names = "--reason",
                            paramLabel = "TEXT",
                            defaultValue = "",
                            description = "Reason String sent to an MQTT 5.0 client.")
                    String reason) {
        DisconnectClientResponse done =
                stub().disconnectClient(
                                DisconnectClientRequest.newBuilder()
                                        .setClientId(clientId)
                                        .setReason(reason)
                                        .build());
        ctl.out()
                .done(done, "Client " + clientId + " is disconnected from " + done.getNode() + ".");
        Consequences.PUBLISHES_WILLS.note(ctl);
    }

    private ClientServiceBlockingStub stub() {
        return ClientServiceGrpc.newBlockingStub(ctl.calls());
    }
}
