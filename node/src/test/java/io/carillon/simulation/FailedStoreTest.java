package io.carillon.simulation;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.carillon.mqtt.packet.Message;
import io.carillon.mqtt.packet.QoS;
import io.carillon.mqtt.packet.Topic;
import io.carillon.shard.api.Publication;
import io.carillon.simulation.world.SimNode;
import java.util.Map;
import org.junit.jupiter.api.Test;

class FailedStoreTest {
    private final Testbed bed = new Testbed(1, true, Map.of("cluster.shards", 1), _ -> {});

    /** Without this node there is no quorum, so nobody replaces it as the leader. */
    @Test
    void aLeaderReopensItsStoreWithoutWaitingForTransfers() {
        bed.step(25_000);
        int leader = bed.leaderOf(0);
        SimNode machine = bed.machine(leader);
        bed.crash((leader + 1) % bed.size());
        bed.step(7_000);

        machine.disk().failSyncs(true);
        Message message = Message.of(Topic.of("t"), new byte[1]);
        bed.publish(leader, new Publication(message, QoS.AT_LEAST_ONCE, true, "device"), _ -> {});
        bed.step(2_000);
        assertFalse(machine.isReady());
        machine.disk().failSyncs(false);

        bed.step(5_000);
        assertFalse(machine.isUp(), "it is still stopping");
        bed.restart(leader);
        bed.step(15_000);
        assertTrue(machine.isReady());
    }
}
