package io.carillon.simulation;

import static io.carillon.mqtt.packet.QoS.AT_LEAST_ONCE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.carillon.mqtt.packet.Message;
import io.carillon.mqtt.packet.Topic;
import io.carillon.mqtt.packet.Will;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A device sends one job to a full work queue, and then a reading each second. */
class RejectionStormTest {
    private static final int JOB = 0;
    private static final int READINGS = 30;
    private static final Will WILL =
            new Will(Message.of(Topic.of("will"), new byte[0]), AT_LEAST_ONCE, false, 0, -1);

    private final Set<Integer> unacknowledged = new TreeSet<>();
    private Testbed bed;

    @ParameterizedTest
    @CsvSource({
        "false, true, 20, 1",
        "false, false, 20, 1",
        "false, true, 110, 4",
        "true, true, 20, 1"
    })
    void itReconnectsTwiceAMinuteAndRepeatsNoReading(
            boolean clustered, boolean mqtt5, int fullSeconds, int wills) {
        bed =
                new Testbed(
                        1,
                        clustered,
                        Map.of("workQueues.jobs.filter", "jobs", "workQueues.jobs.maxMessages", 1),
                        _ -> {});
        bed.step(clustered ? 10_000 : 2_000);
        assertTrue(bed.isReady());
        ScriptedDevice readings = client("readings").subscribe("readings");
        ScriptedDevice status = client("status").subscribe("will");
        client("filler").publish("jobs", AT_LEAST_ONCE, false, 4, 99);

        ScriptedDevice device = connect(mqtt5);
        for (int second = 0; second < fullSeconds + 35; second++) {
            if (!device.socket.isOpenAtServer()) {
                device = connect(mqtt5);
            }
            if (second <= READINGS) {
                unacknowledged.add(second);
                publish(device, second);
            }
            if (second == fullSeconds) {
                assertTrue(unacknowledged.contains(JOB), "a rejected job was acknowledged");
                client("worker").subscribe("$share/jobs/jobs");
            }
            bed.step(1_000);
            device.acknowledged.forEach(unacknowledged::remove);
        }
        assertEquals(Set.of(), unacknowledged);
        assertEquals(wills, status.numbers.size());
        assertEquals(IntStream.rangeClosed(1, READINGS).boxed().toList(), readings.numbers);
    }

    private ScriptedDevice client(String id) {
        return new ScriptedDevice(bed.world(), bed.machine(0), id, true, 0, 10);
    }

    private ScriptedDevice connect(boolean mqtt5) {
        ScriptedDevice device =
                new ScriptedDevice(
                        bed.world(), bed.machine(0), "device", false, 0, mqtt5 ? 10 : 0, WILL);
        List.copyOf(unacknowledged).forEach(number -> publish(device, number));
        return device;
    }

    private static void publish(ScriptedDevice device, int number) {
        device.publish(number == JOB ? "jobs" : "readings", AT_LEAST_ONCE, false, 4, number);
    }
}
