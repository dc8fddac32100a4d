package io.carillon.api.cli;

import io.carillon.api.cli.output.Table;
import io.carillon.api.cli.output.Texts;
import io.carillon.api.v1.CancelDelayedRequest;
import io.carillon.api.v1.DelayedMessage;
import io.carillon.api.v1.DelayedServiceGrpc;
import io.carillon.api.v1.ListDelayedRequest;
import io.carillon.api.v1.ListDelayedResponse;
import io.carillon.api.v1.Message;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

/** Commands for delayed messages. */
@Command(name = "delayed", description = "Lists and cancels delayed messages.")
final class DelayedCommand {
    @ParentCommand Carillonctl ctl;

    @Command(description = "Lists pending messages by due time.")
    void list(
            @Mixin Listing listing,
            @Option(names = "--payloads", description = "Show payloads; requires the admin role.")
                    boolean payloads) {
        ListDelayedRequest request = ListDelayedRequest.newBuilder().setPayloads(payloads).build();
        listing.run(
                ctl,
                () -> {
                    ListDelayedResponse found = listing.read(ctl, request, stub()::listDelayed);
                    ctl.out().show(found, table(found, payloads));
                });
    }

    @Command(description = "Deletes a pending message.")
    void cancel(@Parameters(paramLabel = "ID") String id) {
        ctl.out()
                .done(
                        stub().cancelDelayed(CancelDelayedRequest.newBuilder().setId(id).build()),
                        "Canceled " + id + ".");
    }

    private static Table table(ListDelayedResponse found, boolean payloads) {
        Table table =
                new Table(
                        "!ID",
                        "DUE",
                        "!TOPIC",
                        ">QOS",
                        ">SIZE",
                        "USER",
                        "+CLIENT",
                        payloads ? "PAYLOAD" : "+PAYLOAD");
        for (DelayedMessage each : found.getMessagesList()) {
            Message message = each.getMessage();
            table.row(
                    each.getId(),
                    Texts.time(each.getDue()),
                    message.getTopic(),
                    message.getQos(),
                    Texts.bytes(message.getPayloadBytes()),
                    each.getUserName(),
                    message.getPublisher(),
                    Texts.payload(message.getPayload()));
        }
        return table;
    }

    private DelayedServiceGrpc.DelayedServiceBlockingStub stub() {
        return DelayedServiceGrpc.newBlockingStub(ctl.calls());
    }
}
