package io.carillon.record;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.carillon.mqtt.packet.Message;
import io.carillon.mqtt.packet.MessageProperties;
import io.carillon.mqtt.packet.QoS;
import io.carillon.mqtt.packet.Topic;
import java.util.Arrays;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Whatever properties a dead letter has, it is readable, and rejecting it again loses nothing. */
class RejectedMessageFuzzTest {
    static Stream<Arguments> letters() {
        Message job = message(new byte[] {1, 1});
        Stamp withAttributes = new Stamp(5, "c", "ann", null, Map.of("a", "1:b=2", "site", ""));
        return Stream.concat(
                        Stream.of(RejectedMessage.Origin.values())
                                .map(origin -> new RejectedMessage(job, 5, "bad", origin).encode()),
                        Stream.of(withAttributes.on(job)))
                .map(letter -> letter.properties().encoded())
                .flatMap(bytes -> Stream.of(bytes, Arrays.copyOf(bytes, 12)))
                .map(bytes -> Arguments.of((Object) bytes));
    }

    @MethodSource("letters")
    @FuzzTest
    void anyProperties(byte[] properties) {
        RejectedMessage letter = decode(message(properties));
        RejectedMessage again = decode(letter.encode());
        assertEquals(letter.message(), again.message());
        assertEquals(letter.origin(), again.origin());
    }

    @Test
    void anUnknownOriginDefaultsToTheWorkQueue() {
        Message job = message(new byte[] {1, 1});
        assertEquals(
                new RejectedMessage(job, 5, "bad", RejectedMessage.Origin.WORK_QUEUE),
                decode(new Stamp(5, "bad", "unknown").onExpiring(job)));
    }

    private static Message message(byte[] properties) {
        return new Message(Topic.of("a"), new byte[1], MessageProperties.ofChecked(properties), 9);
    }

    private static RejectedMessage decode(Message stored) {
        return RejectedMessage.decode(
                new Queued(0, QoS.AT_LEAST_ONCE, false, new int[0], null, stored, 0), true);
    }
}
