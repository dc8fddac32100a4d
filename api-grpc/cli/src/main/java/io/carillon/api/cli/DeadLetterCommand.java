package io.carillon.api.cli;

import io.carillon.api.cli.output.Table;
import io.carillon.api.cli.output.Texts;
import io.carillon.api.v1.DeadLetter;
import io.carillon.api.v1.DeadLetterProgress;
import io.carillon.api.v1.DeadLetterSelection;
import io.carillon.api.v1.GetDeadLetterRequest;
import io.carillon.api.v1.ListDeadLettersRequest;
import io.carillon.api.v1.ListDeadLettersResponse;
import io.carillon.api.v1.Message;
import java.util.function.Function;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

/** Commands for the dead-letter queue of a sink. */
@Command(name = "dead-letters", description = "Messages that a sink's target rejected.")
final class DeadLetterCommand {
    @ParentCommand SinkCommand sink;

    @Command(description = "Lists the dead letters of a sink with their reasons.")
    void list(
            @Mixin Listing listing,
            @Parameters(paramLabel = "SINK") String name,
            @Option(names = "--payloads", description = "Show payloads; requires the admin role.")
                    boolean payloads) {
        ListDeadLettersRequest request =
                ListDeadLettersRequest.newBuilder().setName(name).setPayloads(payloads).build();
        listing.run(
                sink.ctl,
                () -> {
                    ListDeadLettersResponse found =
                            listing.read(sink.ctl, request, sink.stub()::listDeadLetters);
                    sink.ctl.out().show(found, table(found, payloads));
                });
    }

    @Command(description = "Shows a dead letter with its payload.")
    void show(
            @Parameters(paramLabel = "SINK") String name,
            @Parameters(paramLabel = "ID") String id) {
        DeadLetter letter =
                sink.stub()
                        .getDeadLetter(
                                GetDeadLetterRequest.newBuilder().setName(name).setId(id).build());
        Message message = letter.getMessage();
        Table details =
                Table.details()
                        .add("id", letter.getId())
                        .add("reason", letter.getReason())
                        .add("rejected", Texts.time(letter.getRejected()))
                        .add("queued", Texts.time(letter.getQueued()))
                        .add("topic", message.getTopic())
                        .add("client", message.getPublisher())
                        .add("user", letter.getUserName())
                        .add("qos", message.getQos())
                        .add("content type", message.getContentType())
                        .add("size", Texts.bytes(message.getPayloadBytes()));
        message.getUserPropertiesList()
                .forEach(each -> details.add("property", each.getName() + "=" + each.getValue()));
        sink.ctl.out().show(letter, details.add("payload", Texts.payload(message.getPayload())));
    }

    @Command(description = "Moves dead letters back to the tail of the sink's queue.")
    void replay(
            @Parameters(paramLabel = "SINK") String name,
            @Parameters(
                            arity = "0..1",
                            paramLabel = "ID",
                            defaultValue = "",
                            description = "ID of one dead letter (default: all).")
                    String id) {
        change(name, id, sink.stub()::replayDeadLetters, "Replayed");
    }

    @Command(description = "Deletes dead letters.")
    void purge(
            @Parameters(paramLabel = "SINK") String name,
            @Parameters(
                            arity = "0..1",
                            paramLabel = "ID",
                            defaultValue = "",
                            description = "ID of one dead letter (default: all).")
                    String id,
            @Option(names = "--yes", description = "Don't ask.") boolean yes) {
        sink.ctl.confirm(
                yes,
                "Deleting "
                        + (id.isEmpty() ? "all dead letters" : "dead letter " + id)
                        + " of sink "
                        + name);
        change(name, id, sink.stub()::purgeDeadLetters, "Deleted");
    }

    private void change(
            String name,
            String id,
            Function<DeadLetterSelection, DeadLetterProgress> call,
            String verb) {
        DeadLetterSelection.Builder selection =
                DeadLetterSelection.newBuilder().setName(name).setId(id);
        long messages = 0;
        boolean more;
        do {
            DeadLetterProgress progress = call.apply(selection.build());
            messages += progress.getMessages();
            String next = progress.getNextPageToken();
            more = !next.isEmpty() && !next.equals(selection.getPageToken());
            selection.setPageToken(next);
        } while (more);
        sink.ctl
                .out()
                .done(
                        DeadLetterProgress.newBuilder().setMessages(messages).build(),
                        "%s %d dead letters of sink %s.".formatted(verb, messages, name));
    }

    private static Table table(ListDeadLettersResponse found, boolean payloads) {
        Table table =
                new Table(
                        "!ID",
                        "REJECTED",
                        "!TOPIC",
                        "-CLIENT",
                        ">SIZE",
                        "!REASON",
                        payloads ? "PAYLOAD" : "+PAYLOAD");
        for (DeadLetter letter : found.getDeadLettersList()) {
            Message message = letter.getMessage();
            table.row(
                    letter.getId(),
                    Texts.time(letter.getRejected()),
                    message.getTopic(),
                    message.getPublisher(),
                    Texts.bytes(message.getPayloadBytes()),
                    letter.getReason(),
                    Texts.payload(message.getPayload()));
        }
        return table;
    }
}
