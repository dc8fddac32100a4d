package io.carillon.shard.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.carillon.mqtt.packet.Message;
import io.carillon.mqtt.packet.MessageProperties;
import io.carillon.mqtt.packet.Publish;
import io.carillon.mqtt.packet.QoS;
import io.carillon.mqtt.packet.Topic;
import io.carillon.session.UnsentStatuses;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class StatusMemoryTest {
    private static final Topic TOPIC = Topic.of("status");
    private static final Publish MEGABYTE =
            new Publish(
                    new Message(TOPIC, new byte[1 << 20], MessageProperties.NONE, Long.MAX_VALUE),
                    QoS.AT_MOST_ONCE,
                    true,
                    false,
                    0,
                    Publish.NO_IDENTIFIERS,
                    0);

    private final StatusMemory memory = new StatusMemory(() -> 3 << 20);

    @Test
    void oneSubscriberLeavesRoomForOthers() {
        assertEquals(2, fill(backlogged()));
        assertFalse(memory.isFull());
    }

    @Test
    void subscribersShareOneBudget() {
        assertEquals(2, fill(backlogged()));
        assertEquals(1, fill(backlogged()));
        assertEquals(0, fill(backlogged()));
    }

    @Test
    void sendingAndDisconnectingFreeTheBudget() {
        UnsentStatuses sending = backlogged();
        UnsentStatuses leaving = backlogged();
        assertEquals(3, fill(sending) + fill(leaving));

        List<Publish> sent = new ArrayList<>();
        assertTrue(sending.release(1, sent::add));
        leaving.discard();

        assertEquals(2, sent.size());
        assertEquals(3, fill(backlogged()) + fill(backlogged()));
    }

    @Test
    void trackedStatusesCountToo() {
        List<UnsentStatuses> all = new ArrayList<>();
        while (!memory.isFull()) {
            all.add(backlogged());
        }
        assertEquals((3 << 20) / UnsentStatuses.OVERHEAD_BYTES, all.size());
        all.getFirst().discard();
        assertFalse(memory.isFull());
    }

    private UnsentStatuses backlogged() {
        UnsentStatuses statuses = new UnsentStatuses(memory);
        statuses.add(null, true, TOPIC, 0);
        return statuses;
    }

    private static int fill(UnsentStatuses statuses) {
        int held = 0;
        while (statuses.hold(null, true, MEGABYTE)) {
            held++;
        }
        return held;
    }
}
