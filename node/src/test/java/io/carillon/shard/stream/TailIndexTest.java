package io.carillon.shard.stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.carillon.mqtt.packet.Topic;
import java.util.List;
import org.junit.jupiter.api.Test;

class TailIndexTest {
    private final TailIndex index = new TailIndex();

    @Test
    void keepsEachTopicsOffsetsInOrder() {
        for (int i = 0; i < 15_000; i++) {
            index.add(Topic.of("é/" + i % 5_000), i);
        }
        Offsets found = index.get("é/7");
        assertEquals(
                List.of(7L, 5_007L, 10_007L), List.of(found.get(0), found.get(1), found.last()));
        assertEquals(0, index.get("é").size());
        assertEquals(11, index.topics("é/499").count());
        assertFalse(index.isFull(1 << 20));
        assertTrue(index.isFull(200_000));
    }

    @Test
    void collidingTopicsStayApartAndForceACheckpoint() {
        for (int i = 256; i < 512; i++) {
            String topic = Integer.toBinaryString(i).replace("0", "Aa").replace("1", "BB");
            index.add(Topic.of(topic), i);
            assertEquals(i, index.get(topic).get(0));
        }
        assertTrue(index.isFull(Long.MAX_VALUE));
    }
}
