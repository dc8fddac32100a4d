package io.carillon.api.cli;

import io.carillon.api.cli.connect.Problem;
import io.carillon.api.v1.DeadLetterServiceGrpc;
import io.carillon.api.v1.SkipSinkMessagesRequest;
import io.carillon.api.v1.SkipSinkMessagesResponse;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

/** Skips messages of a work queue or bridge. */
@Command(name = "skip", description = "Moves the oldest queued message to the dead-letter queue.")
final class SkipCommand implements Runnable {
    @ParentCommand DefinitionCommand owner;

    @Parameters(paramLabel = "NAME")
    String name = "";

    @Option(
            names = "--count",
            paramLabel = "N",
            description = "Number of messages, up to 10,000 (default: 1).")
    int count = 1;

    @Override
    public void run() {
        if (count < 1) {
            throw new Problem(Problem.Kind.WRONG_ARGUMENTS, "--count must be at least 1");
        }
        String kind = owner.spec.name();
        SkipSinkMessagesRequest request =
                SkipSinkMessagesRequest.newBuilder()
                        .setKind(kind)
                        .setName(name)
                        .setCount(count)
                        .build();
        SkipSinkMessagesResponse done =
                DeadLetterServiceGrpc.newBlockingStub(owner.ctl.calls()).skipMessages(request);
        owner.ctl
                .out()
                .done(
                        done,
                        "Skipped %d messages; see carillonctl %s dead-letters list %s"
                                .formatted(done.getMessages(), kind, name));
    }
}
