package io.carillon.session;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.carillon.mqtt.packet.Message;
import io.carillon.mqtt.packet.Puback;
import io.carillon.mqtt.packet.Publish;
import io.carillon.mqtt.packet.QoS;
import io.carillon.mqtt.packet.Topic;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The window of a transient session follows the speed of its client. */
final class WindowLimitTest {
    private static final QueueLimits LIMITS =
            new QueueLimits(
                    100_000, 1 << 30, false, 64, 1_024, 64, List.of(), QueueLimits.Overflow.DROP);

    private TransientSession session =
            new TransientSession(65_535, 0, LIMITS, (_, _) -> {}, QueueAccount.NONE);
    private long now = 1_000_000;
    private int payloadBytes = 10;

    @Test
    void growsForAFastClientUpToTheLimit() {
        assertEquals(List.of(64, 128, 384, 1_024, 1_024), rounds(5, 1));
    }

    @Test
    void staysForASlowHandler() {
        assertEquals(64, inFlightWhileHandling(300));
    }

    @Test
    void shrinksForAHandlerThatBecomesSlow() {
        rounds(6, 1);
        assertEquals(64, inFlightWhileHandling(1_200));
    }

    @Test
    void growsForADistantOrBatchingClient() {
        assertEquals(List.of(64, 128, 256, 512), rounds(4, 10_000));
    }

    @Test
    void theKeepAliveBoundsWhatPrecedesAPingresp() {
        session = new TransientSession(65_535, 10, LIMITS, (_, _) -> {}, QueueAccount.NONE);
        assertEquals(List.of(64, 64, 64), rounds(3, 1));
        session = new TransientSession(65_535, 60, LIMITS, (_, _) -> {}, QueueAccount.NONE);
        assertEquals(List.of(64, 128, 300, 300, 300), rounds(5, 1));
        session = new TransientSession(65_535, 65_535, LIMITS, (_, _) -> {}, QueueAccount.NONE);
        assertEquals(1_024, rounds(7, 1).getLast());
    }

    /** [MQTT-3.3.4-9] */
    @Test
    void neverPassesTheReceiveMaximum() {
        session = new TransientSession(100, 0, LIMITS, (_, _) -> {}, QueueAccount.NONE);
        assertEquals(List.of(64, 100, 100), rounds(3, 1));
    }

    @Test
    void growsWhateverTheSizeOfItsMessages() {
        payloadBytes = 100_000;
        assertEquals(List.of(64, 128, 256), rounds(3, 2_000));
    }

    /** The client acknowledges one message every 50 ms. */
    private int inFlightWhileHandling(int messages) {
        List<Publish> sent = send();
        for (int i = 0; i < messages; i++) {
            now += 50;
            session.puback(new Puback(sent.removeFirst().packetId()));
            sent.addAll(send());
        }
        return sent.size();
    }

    private List<Publish> send() {
        Message message = Message.of(Topic.of("t"), new byte[payloadBytes]);
        while (session.waiting() < 2_000) {
            session.add(
                    new Delivery(message, QoS.AT_LEAST_ONCE, false, Publish.NO_IDENTIFIERS, null),
                    MessageKind.ORDINARY,
                    null);
        }
        session.adaptWindow(now);
        List<Publish> sent = new ArrayList<>();
        for (Publish next = session.next(now); next != null; next = session.next(now)) {
            sent.add(next);
        }
        return sent;
    }

    /** Returns the messages sent per round, if each round is acknowledged after {@code millis}. */
    private List<Integer> rounds(int count, long millis) {
        List<Integer> sizes = new ArrayList<>();
        for (int round = 0; round < count; round++) {
            List<Publish> sent = send();
            sizes.add(sent.size());
            now += millis;
            sent.forEach(each -> session.puback(new Puback(each.packetId())));
        }
        return sizes;
    }
}
