package io.carillon.integration.bridge.forward;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.carillon.integration.bridge.client.CloseProbe;
import io.carillon.mqtt.packet.Message;
import io.carillon.mqtt.packet.Publish;
import io.carillon.mqtt.packet.QoS;
import io.carillon.mqtt.packet.Topic;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Message order while a broker fails without a clear reason. */
final class RetryWindowTest {
    /** Both brokers and the timer. Messages are numbered from 1. */
    private static final class Brokers implements RetryWindow.Output {
        final List<Integer> accepted = new ArrayList<>();
        final List<Integer> deadLetters = new ArrayList<>();
        IntPredicate rejects;
        int backoffs;

        private final RetryWindow window = new RetryWindow(this);
        private final List<Publish> unsettled = new ArrayList<>();
        private final Queue<Publish> inFlight = new ArrayDeque<>();
        private final Queue<Runnable> timers = new ArrayDeque<>();
        private final Queue<Runnable> receipts = new ArrayDeque<>();
        private final boolean disconnects;
        private int lastId;

        Brokers(boolean disconnects, IntPredicate rejects) {
            this.disconnects = disconnects;
            this.rejects = rejects;
        }

        void publish(String topic, int count) {
            for (int i = 0; i < count; i++) {
                Message message = Message.of(Topic.of(topic), new byte[0]);
                unsettled.add(new Publish(message, QoS.AT_LEAST_ONCE, false, false, ++lastId));
                window.add(unsettled.getLast());
            }
        }

        void retain(String topic, QoS qos) {
            Message message = Message.of(Topic.of(topic), new byte[0]);
            unsettled.add(new Publish(message, qos, true, false, ++lastId));
            window.add(unsettled.getLast());
        }

        void readAcknowledgements() {
            receipts.remove().run();
            window.drain();
        }

        void run(int steps) {
            for (int i = 0; i < steps; i++) {
                if (!inFlight.isEmpty()) {
                    answer(inFlight.remove());
                } else if (!timers.isEmpty()) {
                    timers.remove().run();
                }
            }
        }

        private void answer(Publish packet) {
            int id = packet.packetId();
            if (!rejects.test(id)) {
                accepted.add(id);
                unsettled.remove(packet);
                window.stored(id);
                window.accepted(id);
                window.drain();
            } else if (disconnects) {
                backoffs += window.ended(Failure.UNCLEAR, "closed") < 0 ? 1 : 0;
                reconnect("closed");
            } else {
                window.rejected(id, Failure.UNCLEAR, "0x80");
            }
        }

        @Override
        public long nowMillis() {
            return 0;
        }

        @Override
        public boolean hasRoom() {
            return true;
        }

        @Override
        public boolean isDue() {
            return true;
        }

        @Override
        public void foundPoison() {}

        @Override
        public void afterSenderRead(Runnable task) {
            receipts.add(task);
        }

        @Override
        public CloseProbe.Wire wire() {
            throw new AssertionError("these brokers give a reason, so nothing needs a probe");
        }

        @Override
        public boolean send(Publish packet, boolean again) {
            return inFlight.add(packet);
        }

        @Override
        public void deadLetter(Publish packet, String reason) {
            deadLetters.add(packet.packetId());
            unsettled.remove(packet);
        }

        @Override
        public void later(long millis, Runnable task) {
            timers.add(task);
        }

        @Override
        public void reconnect(String cause) {
            inFlight.clear();
            timers.clear();
            window.ended(Failure.TEMPORARY, cause);
            window.begin(false);
            List.copyOf(unsettled).forEach(window::add);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void poisonMessagesDoNotReorderTheOthers(boolean disconnects) {
        for (int pattern = 1; pattern < 64; pattern += 2) {
            int bits = pattern;
            IntPredicate poison = id -> (bits & (1 << (id - 1))) != 0;
            for (int delay = 1; delay < 12; delay++) {
                Brokers brokers = new Brokers(disconnects, poison);
                brokers.publish("a", 1);
                brokers.run(delay);
                brokers.publish("a", 13);
                brokers.run(500);
                assertEquals(ids(14, poison.negate()), brokers.accepted);
                // The last poison messages become dead letters only after later messages have
                // succeeded.
                for (int i = 0; i < 6; i++) {
                    brokers.publish("a", 1);
                    brokers.run(100);
                }
                assertEquals(ids(14, poison), brokers.deadLetters);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aWitnessOfAnotherTopicKeepsTheOrderIfTheSuspectPassesLater(boolean disconnects) {
        Brokers brokers = new Brokers(disconnects, _ -> true);
        brokers.rejects = id -> id == 1 && brokers.accepted.isEmpty();
        brokers.publish("a", 1);
        brokers.run(1);
        brokers.publish("a", 2);
        brokers.publish("b", 2);
        brokers.run(100);
        assertEquals(List.of(4, 1, 2, 3, 5), brokers.accepted);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void witnessesThatFailedDuringAnOutageAreTriedAgain(boolean disconnects) {
        Brokers brokers = new Brokers(disconnects, _ -> true);
        brokers.publish("a", 3);
        brokers.run(100);
        assertEquals(List.of(), brokers.deadLetters);

        brokers.rejects = id -> id < 3;
        brokers.run(100);
        assertEquals(List.of(3), brokers.accepted);
        assertEquals(List.of(1), brokers.deadLetters);
    }

    @Test
    void reconnectsBackOffOnceEveryWitnessHasFailed() {
        Brokers brokers = new Brokers(true, _ -> true);
        brokers.publish("a", 50);
        brokers.run(100);
        assertEquals(1, brokers.backoffs, "only the first failure, an ordinary outage");
        brokers.run(100);
        assertTrue(brokers.backoffs > 10);
    }

    private static List<Integer> ids(int last, IntPredicate included) {
        return IntStream.rangeClosed(1, last).filter(included).boxed().toList();
    }

    @Test
    void aRetainedQos2ValueWaitsUntilTheSenderCannotRepeatItsPredecessor() {
        Brokers brokers = new Brokers(false, _ -> false);
        brokers.retain("door", QoS.AT_LEAST_ONCE);
        brokers.retain("window", QoS.EXACTLY_ONCE);
        brokers.retain("door", QoS.EXACTLY_ONCE);
        brokers.run(10);
        assertEquals(List.of(1, 2), brokers.accepted);

        brokers.readAcknowledgements();
        brokers.retain("door", QoS.EXACTLY_ONCE);
        brokers.run(10);
        assertEquals(List.of(1, 2, 3, 4), brokers.accepted);
    }
}
