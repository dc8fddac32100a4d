package io.carillon.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.carillon.mqtt.packet.QoS;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** An application leaves sessions under ever new client IDs in a cluster that loses a node. */
class RandomClientIdsTest {
    private final Testbed bed =
            new Testbed(
                    1,
                    true,
                    Map.of(
                            "mqtt.sessions.maxBytes",
                            "64KiB",
                            "mqtt.sessions.offlineInMemory",
                            8_192),
                    _ -> {});

    private ScriptedDevice connect(String id) {
        ScriptedDevice device = new ScriptedDevice(bed.world(), bed.machine(0), id, false, 0, 0);
        assertTrue(device.connected, id + " is locked out");
        return device;
    }

    private void flood(String prefix, int count) {
        for (int i = 0; i < count; i++) {
            connect(prefix + i).subscribe("app").socket.close();
        }
    }

    @Test
    void newDevicesConnectAndAnOfflineOneKeepsItsCommand() {
        bed.step(10_000);
        connect("pump").subscribe("pump").socket.close();
        bed.step(500);
        connect("backend").publish("pump", QoS.AT_LEAST_ONCE, false, 4, 7);
        flood("before-", 200);
        bed.crash(2);
        bed.step(10_000);
        flood("after-", 100);

        assertTrue(bed.node(0).shards().metrics().sessionsDisplaced.sum() > 0);
        assertEquals(List.of(7), connect("pump").numbers);
        assertEquals(0, bed.failures());
    }
}
