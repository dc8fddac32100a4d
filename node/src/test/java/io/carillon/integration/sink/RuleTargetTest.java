package io.carillon.integration.sink;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.carillon.integration.rule.SinkRule;
import io.carillon.integration.sink.api.Position;
import io.carillon.integration.sink.api.RecordRefused;
import io.carillon.integration.sink.api.Screening;
import io.carillon.integration.sink.api.SinkMessage;
import io.carillon.integration.sink.api.SinkTarget;
import io.carillon.mqtt.packet.Message;
import io.carillon.mqtt.packet.QoS;
import io.carillon.mqtt.packet.Topic;
import io.carillon.record.Queued;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class RuleTargetTest {
    private static final SinkRule SPLIT =
            input ->
                    new SinkRule.Outcome(
                            List.of(input.output(0, Map.of()), input.output(1, Map.of())), 0, null);

    /** A full queue may drop each input before the target has accepted all of its outputs. */
    @Test
    void theProgressOfAbandonedInputsDoesNotAccumulate() {
        NavigableMap<Long, Integer> sent = new TreeMap<>();
        RuleTarget target = new RuleTarget(SPLIT, new FirstItemsOnly(), false, sent);
        for (long seq = 0; seq < 5_000; seq++) {
            List<SinkMessage> batch = List.of(input(seq));
            assertThrows(RecordRefused.class, () -> target.write(batch, Map.of()));
            assertEquals(1, sent.get(seq));
        }
        assertEquals(1, sent.size());
    }

    /** The search for a witness passes over the whole backlog, again and again. */
    @Test
    void aLongBacklogOfPartlyRejectedInputsRepeatsNoOutput() {
        NavigableMap<Long, Integer> sent = new TreeMap<>();
        FirstItemsOnly endpoint = new FirstItemsOnly();
        RuleTarget target = new RuleTarget(SPLIT, endpoint, false, sent);
        int backlog = 20_000;
        for (int pass = 0; pass < 2; pass++) {
            assertThrows(RecordRefused.class, () -> target.write(List.of(input(0)), Map.of()));
            for (long seq = 1; seq < backlog; seq++) {
                SinkMessage candidate = input(seq);
                assertThrows(RecordRefused.class, () -> target.probe(candidate));
            }
        }
        assertEquals(Set.copyOf(endpoint.accepted).size(), endpoint.accepted.size());
        assertTrue(sent.size() < backlog, sent.size() + " inputs are remembered");
    }

    private static SinkMessage input(long seq) {
        Message message = Message.of(Topic.of("in"), new byte[0]);
        return new SinkMessage(
                "q", new Queued(seq, QoS.AT_LEAST_ONCE, false, new int[0], null, message, 0), 0);
    }

    private static final class FirstItemsOnly implements SinkTarget {
        final List<Long> accepted = new ArrayList<>();

        @Override
        public String write(List<SinkMessage> messages, Map<String, Long> offsets)
                throws RecordRefused {
            SinkMessage output = messages.getFirst();
            if (output.index() > 0) {
                throw new RecordRefused("bad request", output);
            }
            accepted.add(output.queued().seq());
            return "";
        }

        @Override
        public Screening screen(List<SinkMessage> messages) {
            return Screening.NONE;
        }

        @Override
        public Optional<Position> position() {
            return Optional.empty();
        }

        @Override
        public boolean isTransactional() {
            return false;
        }

        @Override
        public void probe(SinkMessage message) {}

        @Override
        public void close() {}
    }
}
