package io.carillon.shard;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.carillon.mqtt.packet.QoS;
import io.carillon.mqtt.packet.ReasonCode;
import io.carillon.mqtt.packet.TopicFilter;
import io.carillon.record.PublishSequence;
import io.carillon.session.OutcomeCodes;
import io.carillon.session.QueueLimits;
import io.carillon.shard.api.Publication;
import io.carillon.shard.api.ShardSettings;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** In a cluster, a late copy of a retained message replaces nothing. */
class RetainedOnceTest {
    private static final ShardSettings CLUSTERED =
            TestSettings.of(
                    new QueueLimits(1_000, 1 << 20, false, 16),
                    true,
                    10_000,
                    1_000,
                    1 << 20,
                    100_000,
                    1_000);

    private final TestNode node = TestNode.start(4, CLUSTERED);
    private final List<ReasonCode> outcomes = new ArrayList<>();

    @AfterEach
    void nothingFailedOnALoop() {
        node.assertHealthy();
    }

    @Test
    void aCopyByAFormerConnectionIsLate() {
        retain("1", 5, null);
        retain("2", 6, null);
        retain("1", 5, null);
        assertEquals(List.of("2"), found());
        retain("", 6, null);
        retain("1", 5, null);
        assertEquals(List.of(), found());
        retain("3", 6, null);
        assertEquals(List.of("3"), found());
        assertEquals(6, outcomes.size());
    }

    @Test
    void aCopyOfANumberedMessageIsLate() {
        retain("1", 5, new PublishSequence(9, 1, false));
        retain("2", 5, new PublishSequence(9, 2, false));
        retain("1", 5, new PublishSequence(9, 1, false));
        assertEquals(List.of("2"), found());
    }

    /**
     * The client got no acknowledgement and does not resend the message, so only the node's copy is
     * resent.
     */
    @Test
    void aNumberedMessageIsNotLateForItsConnection() {
        retain("1", 6, null);
        retain("2", 5, new PublishSequence(9, 1, false));
        assertEquals(List.of("2"), found());
    }

    private void retain(String payload, long attachment, @Nullable PublishSequence sequence) {
        node.shards.retain(
                new Publication(
                        TestNode.message("a", payload),
                        QoS.AT_LEAST_ONCE,
                        true,
                        "p",
                        attachment,
                        sequence,
                        null,
                        Publication.Source.PUBLISHER),
                outcome -> outcomes.add(OutcomeCodes.peer(outcome)));
        node.run();
    }

    private List<String> found() {
        List<String> found = new ArrayList<>();
        node.shards.read(
                node.shards.retained(TopicFilter.of("a")),
                page ->
                        page.rows()
                                .forEach(
                                        row ->
                                                found.add(
                                                        new String(
                                                                row.message().payload(),
                                                                StandardCharsets.UTF_8))));
        node.run();
        return found;
    }
}
