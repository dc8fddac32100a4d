package io.carillon.upgrade;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.google.gson.JsonParser;
import io.carillon.mqtt.packet.DeliveryProperties;
import io.carillon.mqtt.packet.Message;
import io.carillon.mqtt.packet.Publish;
import io.carillon.testing.Release;
import java.io.IOException;
import java.time.Instant;
import java.util.List;

/**
 * A stream with an erased topic and two readers, a stream that keeps each topic's last messages,
 * and a deleted one.
 */
final class StreamHistory implements Part {
    private static final String TOPIC = "managed/stream/meter";
    private static final String SAMPLES = "managed/stream/samples";
    private static final String ERASED = "managed/stream/erased";
    private static final Login CAUGHT_UP = Login.durable("reader-caught-up");
    private static final Login INTERRUPTED = Login.durable("reader-interrupted");

    @Override
    public Release since() {
        return Release.FOURTH;
    }

    @Override
    public void store(Nodes nodes) throws IOException {
        nodes.command("acl allow subscribe $stream/#");
        create(nodes, "all --set filter=managed/stream/# --set partitions=4");
        create(nodes, "latest --set maxMessagesPerTopic=2 --set filter=" + TOPIC);
        create(nodes, "deleted --set filter=" + TOPIC);
        PacketClient publisher = nodes.connect(Logins.byFitter(Login.ofOneConnection("meter")));
        publisher.publish(Samples.below(SAMPLES, Instant.now()));
        publisher.publish(ERASED, "private");
        publisher.publish(TOPIC, "1", "2");

        PacketClient caughtUp = subscribe(nodes, CAUGHT_UP, "all@earliest/" + TOPIC);
        caughtUp.expectPayloads("1", "2");
        caughtUp.disconnect();
        PacketClient interrupted = subscribe(nodes, INTERRUPTED, "all@-1h/" + TOPIC);
        interrupted.expectPayloads("1");
        assertEquals("2", Samples.text(interrupted.expect(Publish.class)));
        interrupted.disconnect();

        publisher.publish(TOPIC, "3");
        publisher.disconnect();
        nodes.command("stream erase all --yes --filter " + ERASED);
        nodes.command("stream delete deleted --force");
    }

    @Override
    public void storeConnected(Nodes nodes) throws IOException {
        nodes.publish(TOPIC, "4");
    }

    @Override
    public void find(Nodes nodes) throws IOException {
        findSamples(nodes);
        assertEquals(List.of("fay", "fay", "fay", ""), read(nodes, "all", TOPIC, "userName"));
        assertEquals(List.of(), read(nodes, "all", ERASED, "payload"));
        assertEquals(List.of("3", "4"), read(nodes, "latest", "#", "payload"));
        assertFalse(nodes.command("stream list").contains("deleted"));

        nodes.publish(TOPIC, "5");
        assertEquals(List.of("1", "2", "3", "4", "5"), read(nodes, "all", TOPIC, "payload"));
        assertEquals(List.of("4", "5"), read(nodes, "latest", "#", "payload"));
        PacketClient caughtUp = nodes.connect(CAUGHT_UP);
        caughtUp.expectPayloads("3", "4", "5");
        caughtUp.disconnect();
        PacketClient interrupted = nodes.connect(INTERRUPTED);
        interrupted.expectPayloads("2", "3", "4", "5");
        interrupted.disconnect();
    }

    private static void findSamples(Nodes nodes) throws IOException {
        List<Seen> published = Seen.of(Samples.below(SAMPLES, nodes.storedAt()), nodes.storedAt());
        PacketClient reader =
                subscribe(
                        nodes,
                        Login.ofOneConnection("historian"),
                        "all@earliest/" + SAMPLES + "/#");
        List<Seen> found =
                Seen.of(
                        reader.receive(published.size()).stream()
                                .map(StreamHistory::asPublished)
                                .toList(),
                        nodes.storedAt());
        assertEquals(Queues.inOrder(published), Queues.inOrder(found));
        reader.disconnect();
    }

    private static Publish asPublished(Publish replayed) {
        Message message = replayed.message();
        return new Publish(
                message.with(message.properties().without(DeliveryProperties::isReserved)),
                replayed.qos(),
                replayed.retain(),
                replayed.dup(),
                replayed.packetId());
    }

    static void create(Nodes nodes, String arguments) {
        nodes.command("stream create --set maxAge=36500d --set maxBytes=16MiB " + arguments);
    }

    private static PacketClient subscribe(Nodes nodes, Login login, String filter)
            throws IOException {
        PacketClient reader = nodes.connect(login);
        reader.subscribe("$stream/" + filter);
        return reader;
    }

    private static List<String> read(Nodes nodes, String stream, String filter, String field) {
        return nodes.command("stream read --format jsonl --filter", filter, stream)
                .lines()
                .filter(line -> line.startsWith("{"))
                .map(
                        line ->
                                JsonParser.parseString(line)
                                        .getAsJsonObject()
                                        .get(field)
                                        .getAsString())
                .toList();
    }
}
