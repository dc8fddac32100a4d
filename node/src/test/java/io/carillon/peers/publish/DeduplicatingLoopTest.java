package io.carillon.peers.publish;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.carillon.mqtt.packet.Message;
import io.carillon.mqtt.packet.QoS;
import io.carillon.mqtt.packet.Topic;
import io.carillon.record.PublishSequence;
import io.carillon.shard.api.Publication;
import io.carillon.topic.Targets;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

final class DeduplicatingLoopTest {
    private final List<String> got = new ArrayList<>();
    private final DeduplicatingLoop deliveryLoop =
            new DeduplicatingLoop(
                    (publication, _, _) ->
                            got.add(
                                    new String(
                                            publication.message().payload(),
                                            StandardCharsets.UTF_8)),
                    new SharedDeduplication());

    @Test
    void anExactlyOnceMessagePassesOnceWhicheverNodeRoutesIt() {
        handOut("a", new PublishSequence(7, 1, false));
        handOut("b", new PublishSequence(7, 2, false));
        handOut("a", new PublishSequence(7, 1, true));
        handOut("b", new PublishSequence(7, 2, true));
        handOut("other", new PublishSequence(8, 1, true));
        assertEquals(List.of("a", "b", "other"), got);
    }

    /**
     * A client that subscribed after the first message got the second, so the first would be out of
     * order.
     */
    @Test
    void aMessageThatIsRoutedAgainDoesNotComeBehindALaterOne() {
        handOut("b", new PublishSequence(7, 2, false));
        handOut("a", new PublishSequence(7, 1, true));
        handOut("c", new PublishSequence(7, 3, true));
        assertEquals(List.of("b", "c"), got);
    }

    @Test
    void othersAreNotCompared() {
        handOut("a", null);
        handOut("a", null);
        assertEquals(List.of("a", "a"), got);
    }

    private void handOut(String payload, @Nullable PublishSequence sequence) {
        Message message = Message.of(Topic.of("t"), payload.getBytes(StandardCharsets.UTF_8));
        deliveryLoop.deliver(
                new Publication(
                        message,
                        QoS.EXACTLY_ONCE,
                        false,
                        "p",
                        1,
                        sequence,
                        null,
                        Publication.Source.PUBLISHER),
                Targets.NONE,
                null);
    }
}
