package io.carillon.topic;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Test;

class DeliveryLoopsTest {
    private final DeliveryLoops lanes = new DeliveryLoops(2, 3);

    @Test
    void eachLaneStandsForOneThing() {
        Set<Integer> all = new HashSet<>(Set.of(0, 1));
        for (int shard = 0; shard < 3; shard++) {
            int own = lanes.shardLane(shard);
            int far = lanes.farLane(shard);
            assertEquals(DeliveryLoops.Kind.SHARD, lanes.kind(own));
            assertEquals(DeliveryLoops.Kind.FAR_SHARD, lanes.kind(far));
            assertEquals(shard, lanes.shardOf(own));
            assertEquals(shard, lanes.shardOf(far));
            assertTrue(all.add(own) && all.add(far));
        }
        for (int peer = 0; peer < 100; peer++) {
            assertEquals(DeliveryLoops.Kind.PEER, lanes.kind(lanes.peerLane(peer)));
            assertTrue(all.add(lanes.peerLane(peer)));
        }
        assertEquals(DeliveryLoops.Kind.EVENT_LOOP, lanes.kind(1));
        assertThrows(IllegalArgumentException.class, () -> lanes.shardOf(1));
        assertThrows(IllegalArgumentException.class, () -> lanes.shardOf(lanes.peerLane(0)));
    }

    @Test
    void eventLoopsAreOnePartyAndEachShardIsOne() {
        assertEquals(4, lanes.parties());
        assertEquals(DeliveryLoops.TRANSIENTS, lanes.partyOfLane(0));
        assertEquals(DeliveryLoops.TRANSIENTS, lanes.partyOfLane(1));
        assertEquals(DeliveryLoops.partyOf(2), lanes.partyOfLane(lanes.shardLane(2)));
        assertTrue(lanes.partyOfLane(lanes.farLane(2)) < 0);
        assertTrue(lanes.partyOfLane(lanes.peerLane(2)) < 0);
    }
}
