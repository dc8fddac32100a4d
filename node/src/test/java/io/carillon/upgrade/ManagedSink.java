package io.carillon.upgrade;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.carillon.testing.Release;
import java.io.IOException;
import java.util.stream.Stream;

/** A paused sink that was defined through the API, with a backlog and dead letters. */
final class ManagedSink implements Part {
    private static final String NAME = "managed";

    @Override
    public Release since() {
        return Release.THIRD;
    }

    /** Creates a paused sink for {@code managed/sink/NAME}. */
    static void create(Nodes nodes, String name, int capacity) {
        create(nodes, name, "managed/sink/" + name, capacity);
    }

    static void create(Nodes nodes, String name, String topics, int capacity) {
        nodes.command(
                "sink create " + name,
                "--set=topics=" + topics,
                "--set=queue.maxMessages=" + capacity,
                "--set=http.array=true",
                "--set=http.body=${payload}",
                "--set=http.url=" + nodes.sinkTarget().url(name));
        nodes.command("sink pause " + name);
    }

    /** The target has another port in each run. */
    static void resume(Nodes nodes, String name) {
        nodes.command("sink update " + name, "--set=http.url=" + nodes.sinkTarget().url(name));
        nodes.command("sink resume " + name);
    }

    static void expect(Nodes nodes, String name, String... payloads) {
        assertEquals(
                Stream.of(payloads).map(each -> '"' + each + '"').toList(),
                SinkBacklogs.awaitRecords(nodes, name, payloads.length));
        SinkBacklogs.awaitSink(nodes, name, status -> status.getWaitingMessages() == 0);
    }

    @Override
    public void store(Nodes nodes) throws IOException {
        create(nodes, NAME, 100);
        nodes.publish("managed/sink/" + NAME, "dead-1", "dead-2", "queued");
        nodes.command("sink skip --count 2 " + NAME);
    }

    @Override
    public void find(Nodes nodes) throws IOException {
        nodes.awaitOutput(
                "(?is)(?=.*skipped).*dead-1.*dead-2", "sink dead-letters list --payloads " + NAME);
        resume(nodes, NAME);
        expect(nodes, NAME, "queued");
        nodes.command("sink dead-letters replay " + NAME);
        expect(nodes, NAME, "queued", "dead-1", "dead-2");
    }
}
