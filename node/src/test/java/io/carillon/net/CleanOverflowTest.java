package io.carillon.net;

import static io.carillon.net.TestClient.connect;
import static io.carillon.net.TestClient.properties;
import static io.carillon.net.TestClient.publish;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.carillon.mqtt.packet.Disconnect;
import io.carillon.mqtt.packet.MqttVersion;
import io.carillon.mqtt.packet.Puback;
import io.carillon.mqtt.packet.Publish;
import io.carillon.mqtt.packet.QoS;
import io.carillon.mqtt.packet.ReasonCode;
import io.carillon.net.loop.NetCount;
import io.carillon.session.QueueLimits;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Without a drop policy, a clean session at QoS 1 gets no silent gap. */
class CleanOverflowTest {
    private TestBroker broker;
    private TestClient writer;

    private void start(int messagesMax, int bytesMax) {
        TestLimits limits = new TestLimits();
        limits.queue =
                new QueueLimits(messagesMax, bytesMax, false, 10)
                        .with(new QueueLimits.Overflow(false, false, false));
        limits.outboundBytesMax = 1 << 20;
        broker = new TestBroker(limits);
        writer = broker.open().in(MqttVersion.V5, "w");
    }

    private TestClient reader(String id, int window, String filter) {
        return broker.open()
                .in(connect(id, properties(0, window, 1 << 20, 0)))
                .subscribed(filter, QoS.AT_LEAST_ONCE);
    }

    private void write(String topic, int count) {
        for (int i = 0; i < count; i++) {
            writer.send(publish(topic, "x".repeat(100), QoS.AT_LEAST_ONCE, 1)).expect(Puback.class);
        }
    }

    private static void assertDisconnected(TestClient reader) {
        reader.expect(Publish.class);
        assertEquals(ReasonCode.QUOTA_EXCEEDED, reader.expect(Disconnect.class).reason());
        reader.expectClosed();
    }

    @ParameterizedTest
    @CsvSource({"4,100000", "1000,500"})
    void itIsDisconnectedAtEitherLimit(int messagesMax, int bytesMax) {
        start(messagesMax, bytesMax);
        TestClient reader = reader("r", 1, "a");
        write("a", 6);
        assertDisconnected(reader);
    }

    @Test
    void theLargestQueueGivesWayWhenMemoryIsShort() {
        start(1_000_000, 1 << 30);
        TestClient small = reader("small", 1, "a");
        TestClient large = reader("large", 1, "b");
        write("a", 2);
        while (broker.count(NetCount.SLOW_READERS_DISCONNECTED) == 0) {
            assertFalse(broker.memory.queuesFull());
            write("b", 1);
        }
        write("a", 1);
        small.expectOpen();
        assertDisconnected(large);
        assertFalse(broker.memory.queuesFull());
    }

    @ParameterizedTest
    @CsvSource({"4,100000", "1000,500"})
    void aGroupSkipsAMemberThatIsShortOfRoom(int messagesMax, int bytesMax) {
        start(messagesMax, bytesMax);
        TestClient slow = reader("slow", 1, "$share/g/a");
        TestClient fast = reader("fast", 10, "$share/g/a");
        write("a", 13);
        slow.expectOpen();
        assertTrue(fast.all().size() >= 9);
    }
}
