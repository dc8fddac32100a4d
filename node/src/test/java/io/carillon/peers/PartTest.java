package io.carillon.peers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.carillon.mqtt.packet.Message;
import io.carillon.mqtt.packet.QoS;
import io.carillon.mqtt.packet.Topic;
import io.carillon.peers.PeerMessage.Part;
import io.carillon.record.PublishSequence;
import io.carillon.shard.api.Publication;
import io.carillon.shard.api.ShardMessage.Purpose;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Tests the sequence numbers by which shards detect duplicate messages. */
class PartTest {
    private static final long SENDER = Long.MIN_VALUE | 77;

    @Test
    void aWayHasANameOfItsOwn() {
        PublishSequence first = sequence(0, 5, null);
        assertTrue(first.session() < 0);
        assertEquals(first.session(), sequence(0, 6, null).session());
        assertEquals(5, first.number());
    }

    /**
     * A message that one shard forwards to another is not a duplicate of what that shard has under
     * the same number.
     */
    @Test
    void noTwoWaysHaveTheSame() {
        assertNotEquals(sequence(0, 5, null).session(), sequence(1, 5, null).session());
    }

    @Test
    void theNumberOfASessionIsKept() {
        PublishSequence session = new PublishSequence(3, 9, true);
        assertEquals(session, sequence(1, 5, session));
    }

    private static PublishSequence sequence(int shard, long number, @Nullable PublishSequence of) {
        Message message = Message.of(Topic.of("t"), new byte[0]);
        Publication publication =
                new Publication(
                        message,
                        QoS.AT_LEAST_ONCE,
                        false,
                        "client",
                        1,
                        of,
                        null,
                        Publication.Source.PUBLISHER);
        Part part = new Part(shard, new Purpose.Member("$share/g/t"), number, 1, false, 0);
        PublishSequence sequence = part.shardMessage(publication, SENDER).publication().sequence();
        if (sequence == null) {
            throw new AssertionError("it has no number");
        }
        return sequence;
    }
}
