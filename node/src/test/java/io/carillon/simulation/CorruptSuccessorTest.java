package io.carillon.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.carillon.mqtt.packet.QoS;
import io.carillon.shard.store.Spaces;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A new leader's corrupt disk costs the clients of other nodes neither connection nor message. */
class CorruptSuccessorTest {
    @Test
    void aConnectionWhoseQueueIsUnreadableMovesOnToTheNextLeader() {
        Testbed bed = new Testbed(1, true, Map.of("cluster.shards", "1"), _ -> {});
        assertTrue(bed.world().passUntil(60_000, bed::isReady));
        bed.step(1_000);
        int healthy = bed.leaderOf(0);
        int corrupt = (healthy + 1) % 3;
        ScriptedDevice reader =
                new ScriptedDevice(bed.world(), bed.machine(healthy), "reader", false, 0, 1)
                        .subscribe();
        reader.acknowledges = false;
        ScriptedDevice writer =
                new ScriptedDevice(bed.world(), bed.machine(healthy), "writer", true, 0, 1);
        writer.publish("t", QoS.AT_LEAST_ONCE, false, 4, 1);
        writer.publish("t", QoS.AT_LEAST_ONCE, false, 4, 2);
        bed.step(2_000);

        bed.machine(corrupt).disk().corruptLastRow(Spaces.QUEUES);
        bed.transfer(0, corrupt);
        assertTrue(bed.world().passUntil(10_000, () -> !bed.machine(corrupt).isReady()));
        reader.acknowledges = true;
        reader.acknowledgeAll();
        bed.step(5_000);

        assertTrue(reader.socket.isOpenAtServer());
        assertEquals(List.of(1, 2), reader.numbers);
    }
}
