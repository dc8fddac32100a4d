package io.carillon.upgrade;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.carillon.mqtt.packet.Publish;
import io.carillon.testing.Release;
import java.io.IOException;
import java.util.stream.Stream;

/** A fast subscriber whose in-flight window had grown when the nodes were killed. */
final class GrownWindow implements Part {
    private static final String TOPIC = "managed/fast";
    private static final Login SUBSCRIBER = Login.durable("fast");
    private static final int BATCHES = 10;
    private static final int BATCH_SIZE = 50;

    @Override
    public Release since() {
        return Release.FOURTH;
    }

    @Override
    public void store(Nodes nodes) throws IOException {
        PacketClient subscriber = nodes.connect(SUBSCRIBER);
        subscriber.subscribe(TOPIC);
        subscriber.disconnect();
        for (int batch = 0; batch < BATCHES; batch++) {
            nodes.publish(
                    TOPIC,
                    Stream.generate(() -> "backlog").limit(BATCH_SIZE).toArray(String[]::new));
        }
    }

    @Override
    public void storeConnected(Nodes nodes) throws IOException {
        PacketClient subscriber = nodes.connect(SUBSCRIBER);
        assertEquals(BATCHES * BATCH_SIZE, subscriber.receive(BATCHES * BATCH_SIZE).size());
        nodes.awaitEmptyQueues(SUBSCRIBER.clientId());
        nodes.publish(TOPIC, "in flight");
        subscriber.expect(Publish.class);
    }

    @Override
    public void find(Nodes nodes) throws IOException {
        PacketClient subscriber = nodes.connect(SUBSCRIBER);
        Publish resent = subscriber.receive(1).getFirst();
        assertEquals("in flight", Samples.text(resent));
        assertTrue(resent.dup());
        subscriber.disconnect();
    }
}
