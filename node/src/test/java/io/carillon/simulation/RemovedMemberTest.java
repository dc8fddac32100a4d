package io.carillon.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.carillon.mqtt.packet.QoS;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A member of a shared subscription leaves a backlog in an MQTT 3.x session, which never expires.
 */
class RemovedMemberTest {
    private final Testbed bed = new Testbed(1, false, Map.of(), _ -> {});

    private ScriptedDevice connect(String id) {
        return new ScriptedDevice(bed.world(), bed.machine(0), id, false, 0, 0);
    }

    @ParameterizedTest
    @CsvSource({"71, false", "73, true"})
    void itsMessagesGoToTheOthersAfterThreeDays(int hours, boolean moved) {
        bed.step(2_000);
        connect("removed").subscribe("$share/g/t").socket.close();
        bed.step(500);
        connect("producer").publish("t", QoS.AT_LEAST_ONCE, false, 4, 7);
        bed.step(500);
        ScriptedDevice successor = connect("successor").subscribe("$share/g/t");
        bed.world().skip(Duration.ofHours(hours));
        bed.step(5_000);

        assertEquals(moved ? List.of(7) : List.of(), successor.numbers);
        assertEquals(moved ? List.of() : List.of(7), connect("removed").numbers);
    }
}
