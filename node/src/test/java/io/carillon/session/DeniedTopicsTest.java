package io.carillon.session;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.carillon.mqtt.packet.Topic;
import org.junit.jupiter.api.Test;

class DeniedTopicsTest {
    private final DeniedTopics denied = new DeniedTopics();

    @Test
    void manyTopicsHoldBackNothingUntilTheAclChanges() {
        for (int i = 0; i < 20_000; i++) {
            denied.add(Topic.of("t/" + i), 1);
        }
        Topic last = Topic.of("t/19999");
        assertFalse(denied.holdsBack(last, 1));
        assertFalse(denied.poll(1, _ -> false));

        assertTrue(denied.holdsBack(last, 2));
        assertFalse(denied.poll(2, last::equals));
        assertFalse(denied.poll(2, last::equals));
        assertTrue(denied.poll(2, last::equals), "5,000 messages for each poll");
    }

    @Test
    void aDeferredTopicIsCheckedWithoutAChange() {
        denied.add(Topic.of("x"), 1);
        assertFalse(denied.poll(1, _ -> false));
        denied.add(Topic.of("a"), DeniedTopics.NO_GENERATION);
        assertTrue(denied.poll(1, Topic.of("a")::equals));
    }
}
