package io.carillon.shard.state;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.carillon.mqtt.packet.Message;
import io.carillon.mqtt.packet.Topic;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RecentReplaysTest {
    private final RecentReplays replays = new RecentReplays();

    @Test
    void aFleetOnOneTopicDisplacesOnlyItsOldestClients() {
        IntStream.range(0, 1_030).forEach(i -> replays.add("c" + i, value("t", 1)));
        assertEquals(
                IntStream.range(6, 1_030).mapToObj(i -> "c" + i).toList(),
                replays.differingFrom(value("t", 2)));
    }

    @Test
    void aWriteEndsTheRecordOfItsOwnTopic() {
        replays.add("c", value("Aa", 1));
        replays.add("c", value("BB", 1));
        replays.forget(Topic.of("Aa"));
        assertEquals(List.of(), replays.differingFrom(value("Aa", 2)));
        assertEquals(List.of(), replays.differingFrom(value("BB", 1)));
        assertEquals(List.of("c"), replays.differingFrom(value("BB", 2)));
    }

    private static Message value(String topic, int bytes) {
        return Message.of(Topic.of(topic), new byte[bytes]);
    }
}
