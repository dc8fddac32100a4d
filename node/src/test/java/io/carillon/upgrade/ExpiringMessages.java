package io.carillon.upgrade;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.carillon.mqtt.packet.Publish;
import io.carillon.mqtt.packet.QoS;
import io.carillon.testing.Release;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/** A queue whose second message expires before its first. */
final class ExpiringMessages implements Part {
    private static final String TOPIC = "managed/expiring";
    private static final Login SUBSCRIBER = Login.durable("expiring");

    @Override
    public Release since() {
        return Release.FOURTH;
    }

    @Override
    public void store(Nodes nodes) throws IOException {
        PacketClient subscriber = nodes.connect(SUBSCRIBER);
        subscriber.subscribe(TOPIC);
        subscriber.disconnect();
        PacketClient publisher = nodes.connect(Login.ofOneConnection("publisher"));
        publisher.publish(messages(Instant.now()));
        publisher.disconnect();
    }

    @Override
    public void find(Nodes nodes) throws IOException {
        Instant stored = nodes.storedAt();
        PacketClient subscriber = nodes.connect(SUBSCRIBER);
        assertEquals(Seen.of(messages(stored), stored), Seen.of(subscriber.receive(2), stored));
        subscriber.disconnect();
    }

    private static List<Publish> messages(Instant now) {
        return Stream.of(
                        Samples.full(TOPIC, "later", now),
                        Samples.full(TOPIC, "sooner", now.minus(Duration.ofDays(1))))
                .map(message -> Samples.of(message, QoS.AT_LEAST_ONCE, false))
                .toList();
    }
}
