package io.carillon.upgrade;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.carillon.mqtt.packet.Message;
import io.carillon.mqtt.packet.Publish;
import io.carillon.mqtt.packet.QoS;
import io.carillon.mqtt.packet.SubscriptionOptions;
import io.carillon.mqtt.packet.Topic;
import io.carillon.testing.Release;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A session that went offline while it received retained messages. */
final class UnfinishedReplay implements Part {
    private static final String PREFIX = "managed/replayed/";
    private static final int TOPICS = 60;
    private static final Login SUBSCRIBER =
            Login.durable("replaying").as("pbkdf2", Logins.PASSWORD);

    @Override
    public Release since() {
        return Release.FOURTH;
    }

    /** The replay must not fit into the queue. */
    @Override
    public List<String> settings(Path folder) {
        return List.of("classes.small.users=pbkdf2", "classes.small.queue.maxMessages=22");
    }

    @Override
    public void store(Nodes nodes) throws IOException {
        PacketClient publisher = nodes.connect(Login.ofOneConnection("publisher"));
        publisher.publish(names().map(UnfinishedReplay::retained).toList());
        PacketClient subscriber = nodes.connect(SUBSCRIBER);
        subscriber.subscribe(PREFIX + "#", SubscriptionOptions.of(QoS.AT_LEAST_ONCE), 0);
        subscriber.expect(Publish.class);
        subscriber.disconnect();
        publisher.publish(List.of(retained("live")));
        publisher.disconnect();
    }

    @Override
    public void find(Nodes nodes) throws IOException {
        PacketClient subscriber = nodes.connect(SUBSCRIBER);
        assertEquals(
                Stream.concat(names(), Stream.of("live")).sorted().toList(),
                subscriber.receive(TOPICS + 1).stream().map(Samples::text).sorted().toList());
        nodes.publish(PREFIX + "end", "end");
        subscriber.expectPayloads("end");
        subscriber.disconnect();
    }

    private static Stream<String> names() {
        return IntStream.range(0, TOPICS).mapToObj(Integer::toString);
    }

    private static Publish retained(String name) {
        return Samples.of(
                Message.of(Topic.of(PREFIX + name), name.getBytes(UTF_8)), QoS.AT_LEAST_ONCE, true);
    }
}
