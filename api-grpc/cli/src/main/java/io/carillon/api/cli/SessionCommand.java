package io.carillon.api.cli;

import io.carillon.api.v1.Client;
import io.carillon.api.v1.ClientServiceGrpc;
import io.carillon.api.v1.ClientServiceGrpc.ClientServiceBlockingStub;
import io.carillon.api.v1.DeleteSessionRequest;
import io.carillon.api.v1.DeleteSessionResponse;
import io.carillon.api.v1.GetClientRequest;
import io.carillon.api.v1.GiveSessionRequest;
import io.carillon.api.v1.GiveSessionResponse;
import io.carillon.api.v1.ListClientsResponse;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

/** Commands for durable sessions. */
@Command(name = "session", description = "Manages durable (persistent) sessions.")
final class SessionCommand {
    @ParentCommand Carillonctl ctl;

    @Command(description = "Lists durable sessions. --sort bytes finds the largest queues.")
    void list(@Mixin Listing listing, @Mixin ClientFilter filter, @Mixin SortOrder order) {
        listing.run(
                ctl,
                () -> {
                    ListClientsResponse found =
                            order.isBySize()
                                    ? listing.whole(
                                            ctl,
                                            stub().listLargestQueues(
                                                            filter.largest(listing.ofLargest())))
                                    : listing.read(ctl, filter.request(), stub()::listClients);
                    List<Client> durable =
                            found.getClientsList().stream().filter(Client::hasSession).toList();
                    ctl.out()
                            .show(
                                    found.toBuilder().clearClients().addAllClients(durable).build(),
                                    ClientTables.sessions(durable));
                });
    }

    @Command(description = "Shows a session.")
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

    @Command(description = "Disconnects a client and deletes its session and queued messages.")
    void delete(
            @Parameters(paramLabel = "CLIENT") String clientId,
            @Option(names = "--yes", description = "Don't ask.") boolean yes) {
        ctl.confirm(yes, "Deleting the session of " + clientId);
        DeleteSessionResponse done =
                stub().deleteSession(
                                DeleteSessionRequest.newBuilder().setClientId(clientId).build());
        ctl.out()
                .done(
                        done,
                        "Deleted the session of %s with %d messages."
                                .formatted(clientId, done.getDroppedMessages()));
        Consequences.PUBLISHES_WILLS.note(ctl);
    }

    @Command(
            aliases = "give",
            description =
                    "Transfers a session and its client ID to another user, and disconnects the client.")
    void transfer(
            @Parameters(paramLabel = "CLIENT") String clientId,
            @Parameters(paramLabel = "USER") String userName) {
        GiveSessionResponse done =
                stub().giveSession(
                                GiveSessionRequest.newBuilder()
                                        .setClientId(clientId)
                                        .setUserName(userName)
                                        .build());
        ctl.out()
                .done(
                        done,
                        "Transferred the session of %s to user %s.".formatted(clientId, userName));
        Consequences.DISCONNECTS.note(ctl);
    }

    private ClientServiceBlockingStub stub() {
        return ClientServiceGrpc.newBlockingStub(ctl.calls());
    }
}
