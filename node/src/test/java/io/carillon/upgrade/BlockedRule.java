package io.carillon.upgrade;

import io.carillon.testing.Release;
import java.io.IOException;

/** A rule whose outputs wait in its outbox for a full sink. A subscriber already has the first. */
final class BlockedRule implements Part {
    private static final String SINK = "behind-rule";
    private static final String INPUT = "managed/rule";
    private static final String OUTPUT = "managed/sink/" + SINK;
    private static final Login BYSTANDER = Login.durable("rule-bystander");

    @Override
    public Release since() {
        return Release.SEVENTH;
    }

    @Override
    public void store(Nodes nodes) throws IOException {
        ManagedSink.create(nodes, SINK, 1);
        nodes.publish(OUTPUT, "queued");
        PacketClient bystander = nodes.connect(BYSTANDER);
        bystander.subscribe(OUTPUT);
        bystander.disconnect();
        nodes.command(
                "sink create splitter",
                "--set=topics=" + INPUT,
                "--set=forEach=payload",
                "--set=where=item > 1",
                "--set=publish.topic=" + OUTPUT,
                "--set=publish.payload=item ${item}");
        nodes.publish(INPUT, "[1, 2, 3]");
        nodes.awaitOutput("item 2", "queue list --payloads " + BYSTANDER.clientId());
    }

    @Override
    public void find(Nodes nodes) throws IOException {
        nodes.command("sink update --set queue.maxMessages=100 " + SINK);
        ManagedSink.resume(nodes, SINK);
        nodes.publish(INPUT, "[0, 4]");
        ManagedSink.expect(nodes, SINK, "queued", "item 2", "item 3", "item 4");
        PacketClient bystander = nodes.connect(BYSTANDER);
        bystander.expectPayloads("item 2", "item 3", "item 4");
        bystander.disconnect();
    }
}
