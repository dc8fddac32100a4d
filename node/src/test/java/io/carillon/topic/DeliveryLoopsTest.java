package io.carillon.topic;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Test;

class DeliveryLoopsTest {
    private final DeliveryLoops deliveryLoops = new DeliveryLoops(2, 3);

    @Test
    void eachLaneStandsForOneThing() {
        Set<Integer> all = new HashSet<>(Set.of(0, 1));
        for (int shard = 0; shard < 3; shard++) {
            int own = deliveryLoops.shardLoop(shard);
            int far = deliveryLoops.remoteShardLoop(shard);
            assertEquals(DeliveryLoops.Kind.SHARD, deliveryLoops.kind(own));
            assertEquals(DeliveryLoops.Kind.REMOTE_SHARD, deliveryLoops.kind(far));
            assertEquals(shard, deliveryLoops.shardOf(own));
            assertEquals(shard, deliveryLoops.shardOf(far));
            assertTrue(all.add(own) && all.add(far));
        }
        for (int peer = 0; peer < 100; peer++) {
            assertEquals(DeliveryLoops.Kind.PEER, deliveryLoops.kind(deliveryLoops.peerLoop(peer)));
            assertTrue(all.add(deliveryLoops.peerLoop(peer)));
        }
        assertEquals(DeliveryLoops.Kind.EVENT_LOOP, deliveryLoops.kind(1));
        assertThrows(IllegalArgumentException.class, () -> deliveryLoops.shardOf(1));
        assertThrows(
                IllegalArgumentException.class,
                () -> deliveryLoops.shardOf(deliveryLoops.peerLoop(0)));
    }

    @Test
    void eventLoopsAreOnePartyAndEachShardIsOne() {
        assertEquals(4, deliveryLoops.parties());
        assertEquals(DeliveryLoops.TRANSIENTS, deliveryLoops.partyOfLoop(0));
        assertEquals(DeliveryLoops.TRANSIENTS, deliveryLoops.partyOfLoop(1));
        assertEquals(
                DeliveryLoops.partyOf(2), deliveryLoops.partyOfLoop(deliveryLoops.shardLoop(2)));
        assertTrue(deliveryLoops.partyOfLoop(deliveryLoops.remoteShardLoop(2)) < 0);
        assertTrue(deliveryLoops.partyOfLoop(deliveryLoops.peerLoop(2)) < 0);
    }
}
