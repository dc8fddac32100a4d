package io.carillon.api.cli;

import io.carillon.api.v1.Client;
import io.carillon.api.v1.ClientServiceGrpc;
import io.carillon.api.v1.ClientServiceGrpc.ClientServiceBlockingStub;
import io.carillon.api.v1.DisconnectClientRequest;
import io.carillon.api.v1.DisconnectClientResponse;
import io.carillon.api.v1.GetClientRequest;
import io.carillon.api.v1.ListClientsResponse;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

/** Clients and their connections. */
@Command(name = "client", description = "Clients: connected ones, and those with a session.")
final class ClientCommand {
    @ParentCommand Carillonctl ctl;

    @Command(description = "Lists clients. In texts to search for, * stands for any characters.")
    void list(@Mixin Listing listing, @Mixin ClientFilter filter) {
        listing.run(
                ctl,
                () -> {
                    ListClientsResponse found =
                            listing.read(ctl, filter.request(), stub()::listClients);
                    ctl.out().show(found, ClientTables.list(found.getClientsList()));
                });
    }

    @Command(description = "Shows all about a client: connection, session, queue, subscriptions.")
    void show(@Mixin WatchOptions look, @Parameters(paramLabel = "CLIENT") String clientId) {
        look.run(
                ctl,
                () -> {
                    Client client =
                            stub().getClient(
                                            GetClientRequest.newBuilder()
                                                    .setClientId(clientId)
                                                    .build());
                    ctl.out()
                            .show(
                                    client,
                                    ClientTables.one(client),
                                    SubscriptionCommand.table(client.getSubscriptionsList()));
                });
    }

    @Command(description = "Ends a client's connection. Its session stays; it may connect again.")
    void disconnect(
            @Parameters(paramLabel = "CLIENT") String clientId,
            @Option(
                            names = "--reason",
                            paramLabel = "TEXT",
                            defaultValue = "",
                            description = "What a client of MQTT 5.0 is told.")
                    String reason) {
        DisconnectClientResponse done =
                stub().disconnectClient(
                                DisconnectClientRequest.newBuilder()
                                        .setClientId(clientId)
                                        .setReason(reason)
                                        .build());
        ctl.out()
                .done(done, "Client " + clientId + " is disconnected from " + done.getNode() + ".");
    }

    private ClientServiceBlockingStub stub() {
        return ClientServiceGrpc.newBlockingStub(ctl.calls());
    }
}
