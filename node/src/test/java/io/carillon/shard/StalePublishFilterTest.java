package io.carillon.shard;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.carillon.mqtt.packet.QoS;
import io.carillon.shard.api.Publication;
import io.carillon.shard.queue.StalePublishFilter;
import org.junit.jupiter.api.Test;

final class StalePublishFilterTest {
    private final StalePublishFilter stalePublishFilter = new StalePublishFilter(1);

    @Test
    void aFormerConnectionsMessageBehindTheNewOnesIsStale() {
        assertFalse(isLate("p", 5));
        assertFalse(isLate("p", 5));
        assertFalse(isLate("p", 6));
        assertTrue(isLate("p", 5));
        assertFalse(isLate("p", 6));
    }

    @Test
    void publishersAreOnTheirOwn() {
        assertFalse(isLate("p", 6));
        assertFalse(isLate("q", 5));
        assertTrue(isLate("p", 5));
        assertTrue(isLate("p", 5));
        assertFalse(isLate("q", 6));
        assertTrue(isLate("q", 5));
    }

    @Test
    void aMessageWithoutAConnectionIsNeverStale() {
        assertFalse(isLate("p", 6));
        assertFalse(isLate("p", 0));
    }

    private boolean isLate(String publisher, long attachment) {
        return stalePublishFilter.isStale(
                new Publication(
                        TestNode.message("a", "x"),
                        QoS.AT_MOST_ONCE,
                        false,
                        publisher,
                        attachment,
                        null,
                        null,
                        Publication.Source.PUBLISHER));
    }
}
