package io.carillon.simulation;

import static io.carillon.mqtt.packet.QoS.AT_LEAST_ONCE;
import static io.carillon.mqtt.packet.QoS.AT_MOST_ONCE;
import static io.carillon.simulation.ScriptedDevice.EMPTY;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.carillon.mqtt.packet.Message;
import io.carillon.mqtt.packet.MessageProperties;
import io.carillon.mqtt.packet.Publish;
import io.carillon.mqtt.packet.QoS;
import io.carillon.mqtt.packet.Topic;
import io.carillon.mqtt.packet.Will;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which QoS 0 messages overtake a subscriber's backlog, and which queue behind it. */
class StatusOrderTest {
    private static final int OFFLINE = 0;
    private static final int ONLINE = 1;
    private static final int JOB = 7;
    private static final int STOP = 9;

    enum Absence {
        RECONNECT,
        EVICTION,
        LEADER_CHANGE
    }

    private Testbed bed;
    private int leader;
    private int deviceNode;
    private int dashboardNode;

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aWillBlocksOnlyItsClientAndItsTopic(boolean clean) {
        start(Map.of());
        ScriptedDevice dashboard = stalledDashboard(clean);
        ScriptedDevice other = client("other");
        other.publish("t", AT_LEAST_ONCE, false, 4, JOB);
        device(AT_LEAST_ONCE);
        ScriptedDevice next = device(AT_LEAST_ONCE);
        next.publish("t", AT_MOST_ONCE, true, 4, ONLINE);
        next.publish("telemetry", AT_MOST_ONCE, false, 4, 6);
        bed.step(500);
        other.publish("stop", AT_MOST_ONCE, false, 4, STOP);
        other.publish("t", AT_MOST_ONCE, false, 4, 8);
        bed.step(500);
        drain(dashboard);
        assertEquals(List.of(JOB, STOP, OFFLINE, ONLINE, 6, 8), dashboard.numbers);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRetainedQos0WillFollowsTheStatusThatWaitsBehindAFullWindow(boolean clean) {
        start(Map.of());
        ScriptedDevice dashboard = stalledDashboard(clean);
        dieBehindABacklog();
        drain(dashboard);
        assertEquals(List.of(JOB, ONLINE, OFFLINE), dashboard.numbers);
    }

    @ParameterizedTest
    @EnumSource(Absence.class)
    void aQos0WillSurvivesItsSubscribersReconnect(Absence absence) {
        start(absence);
        ScriptedDevice before = stalledDashboard(false);
        dieBehindABacklog();
        ScriptedDevice dashboard = returnAfter(absence, before);
        drain(dashboard);
        assertEquals(List.of(JOB, ONLINE, OFFLINE), dashboard.numbers);
    }

    private void dieBehindABacklog() {
        ScriptedDevice device = device(AT_MOST_ONCE);
        device.publish("backlog", AT_LEAST_ONCE, false, 4, JOB);
        device.publish("t", AT_LEAST_ONCE, true, 4, ONLINE);
        bed.step(500);
        device.socket.close();
        bed.step(500);
    }

    @ParameterizedTest
    @EnumSource(Absence.class)
    void theReplayOfAStatusFollowsTheWillFromBeforeTheReconnect(Absence absence) {
        start(absence);
        ScriptedDevice before = stalledDashboard(false);
        client("other").publish("backlog", AT_LEAST_ONCE, false, 4, JOB);
        bed.step(500);
        before.socket.close();
        device(AT_LEAST_ONCE);
        device(AT_LEAST_ONCE).publish("t", AT_MOST_ONCE, true, 4, ONLINE);
        ScriptedDevice dashboard = returnAfter(absence, before).subscribe("#");
        bed.step(500);
        drain(dashboard);
        assertEquals(List.of(JOB, OFFLINE, ONLINE), dashboard.numbers);
    }

    @ParameterizedTest
    @EnumSource(Absence.class)
    void theCurrentValueFollowsAWillFromTheAbsence(Absence absence) {
        assertEquals(
                List.of(OFFLINE, ONLINE),
                afterAWill(absence, device -> device.publish("t", AT_MOST_ONCE, true, 4, ONLINE)));
    }

    @Test
    void soDoesItsDeletion() {
        Message deletion = Message.of(Topic.of("t"), new byte[0]);
        assertEquals(
                List.of(OFFLINE, ScriptedDevice.EMPTY),
                afterAWill(
                        Absence.RECONNECT,
                        device ->
                                device.send(new Publish(deletion, AT_MOST_ONCE, true, false, 0))));
    }

    @Test
    void soDoesAValueThatEqualsTheWill() {
        assertEquals(
                List.of(OFFLINE, ONLINE, OFFLINE),
                afterAWill(
                        Absence.RECONNECT,
                        device -> {
                            device.publish("t", AT_LEAST_ONCE, true, 4, ONLINE);
                            bed.step(500);
                            device.publish("t", AT_MOST_ONCE, true, 4, OFFLINE);
                        }));
    }

    @Test
    void aWillThatIsStillCurrentIsNotRepeated() {
        assertEquals(List.of(OFFLINE), afterAWill(Absence.RECONNECT, _ -> {}));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aQueuedSuccessorOfAWillIsNotRepeated(boolean retain) {
        assertEquals(
                List.of(OFFLINE, ONLINE),
                afterAWill(
                        Absence.RECONNECT,
                        device -> device.publish("t", AT_LEAST_ONCE, retain, 4, ONLINE)));
    }

    @ParameterizedTest
    @CsvSource({
        "AT_MOST_ONCE, false, 2",
        "AT_MOST_ONCE, true, 3",
        "AT_LEAST_ONCE, false, 3",
        "AT_LEAST_ONCE, true, 4",
        "EXACTLY_ONCE, false, 2"
    })
    void theCurrentValueFollowsTheReleaseOfAQos2Will(QoS qos, boolean resubscribes, int countMax) {
        start(Absence.RECONNECT);
        fleetMember(0).subscribe().socket.close();
        bed.step(1_000);
        device(QoS.EXACTLY_ONCE);
        device(QoS.EXACTLY_ONCE).publish("t", qos, true, 4, ONLINE);
        bed.step(1_000);
        ScriptedDevice dashboard =
                new ScriptedDevice(
                        bed.world(),
                        bed.machine(dashboardNode),
                        "member0",
                        false,
                        0,
                        10,
                        null,
                        false);
        if (resubscribes) {
            dashboard.subscribe();
        }
        bed.step(500);
        drain(dashboard);
        assertEquals(ONLINE, dashboard.released.getLast());
        assertTrue(dashboard.released.size() <= countMax, dashboard.released::toString);
    }

    /** What a dashboard gets that was offline while a device died, returned and did this. */
    private List<Integer> afterAWill(Absence absence, Consumer<ScriptedDevice> returned) {
        start(absence);
        ScriptedDevice before = stalledDashboard(false);
        before.socket.close();
        bed.step(3_000);
        device(AT_LEAST_ONCE);
        ScriptedDevice device = device(AT_LEAST_ONCE);
        bed.step(500);
        returned.accept(device);
        device.publish("other", AT_MOST_ONCE, true, 4, 5);
        ScriptedDevice dashboard = returnAfter(absence, before);
        drain(dashboard);
        return dashboard.numbers;
    }

    @Test
    void aFleetThatGetsAWillAsABroadcastEndsWithTheCurrentValue() {
        start(Absence.EVICTION);
        for (int i = 0; i < 70; i++) {
            fleetMember(i).subscribe().socket.close();
        }
        bed.step(5_000);
        device(AT_LEAST_ONCE);
        device(AT_LEAST_ONCE).publish("t", AT_MOST_ONCE, true, 4, ONLINE);
        bed.step(5_000);
        for (int i = 0; i < 70; i++) {
            ScriptedDevice member = fleetMember(i);
            bed.step(200);
            assertEquals(List.of(OFFLINE, ONLINE), member.numbers);
        }
    }

    private ScriptedDevice fleetMember(int number) {
        return new ScriptedDevice(
                bed.world(), bed.machine(dashboardNode), "member" + number, false, 0, 10);
    }

    @ParameterizedTest
    @EnumSource(Absence.class)
    void aStopCommandPassesJobsAfterAReconnect(Absence absence) {
        start(absence);
        ScriptedDevice before = stalledDashboard(false);
        ScriptedDevice producer = jobs(3);
        producer.publish("config", AT_MOST_ONCE, true, 4, 5);
        bed.step(500);
        ScriptedDevice worker = returnAfter(absence, before).subscribe("#");
        bed.step(500);
        producer.publish("stop", AT_MOST_ONCE, false, 4, STOP);
        producer.publish("stop", AT_MOST_ONCE, true, 4, STOP + 1);
        bed.step(500);
        assertEquals(List.of(JOB, 5, STOP, STOP + 1), worker.numbers);
    }

    @ParameterizedTest
    @EnumSource(Absence.class)
    void onlyStatusesWaitForARetainedMessageFromBeforeTheReconnect(Absence absence) {
        start(absence);
        ScriptedDevice before = stalledDashboard(false);
        ScriptedDevice producer = jobs(1);
        producer.publish("valve", AT_LEAST_ONCE, true, 4, 2);
        producer.publish("jobs", AT_LEAST_ONCE, false, 4, 3);
        bed.step(500);
        ScriptedDevice worker = returnAfter(absence, before);
        producer.publish("stop", AT_MOST_ONCE, false, 4, STOP);
        producer.publish("valve", AT_MOST_ONCE, true, 4, 4);
        bed.step(500);
        drain(worker);
        assertEquals(List.of(JOB, STOP, 2, 3, 4), worker.numbers);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 40})
    void aFewWillsFromAnAbsenceBlockOnlyTheirClientsAndTopics(int furtherWills) {
        start(Absence.RECONNECT);
        ScriptedDevice before = stalledDashboard(false);
        ScriptedDevice producer = jobs(1);
        before.socket.close();
        bed.step(500);
        device(AT_LEAST_ONCE);
        ScriptedDevice device = device(AT_LEAST_ONCE);
        bed.step(500);
        for (int i = 0; i < furtherWills; i++) {
            Will will =
                    new Will(
                            Message.of(Topic.of("w" + i), new byte[4]), AT_LEAST_ONCE, true, 0, -1);
            ScriptedDevice other =
                    new ScriptedDevice(
                            bed.world(), bed.machine(deviceNode), "d" + i, true, 0, 10, will);
            bed.step(100);
            other.socket.close();
        }
        producer.publish("jobs", AT_LEAST_ONCE, false, 4, JOB + 1);
        ScriptedDevice worker = returnAfter(Absence.RECONNECT, before);
        device.publish("telemetry", AT_MOST_ONCE, false, 4, 6);
        producer.publish("stop", AT_MOST_ONCE, false, 4, STOP);
        bed.step(500);
        assertEquals(furtherWills == 0 ? List.of(JOB, STOP) : List.of(JOB), worker.numbers);
        drain(worker);
        assertTrue(worker.numbers.indexOf(6) > worker.numbers.lastIndexOf(OFFLINE));
    }

    @Test
    void aStopCommandPassesJobsAfterATakeover() {
        start(Map.of());
        stalledDashboard(false);
        ScriptedDevice producer = jobs(3);
        for (int millis = 0; millis < 100; millis++) {
            bed.world().in(millis, () -> producer.publish("tick", AT_MOST_ONCE, false, 4, 5));
        }
        ScriptedDevice worker = stalled(false);
        bed.step(500);
        producer.publish("stop", AT_MOST_ONCE, false, 4, STOP);
        bed.step(500);
        assertEquals(List.of(JOB, STOP), worker.numbers.stream().filter(it -> it != 5).toList());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void qos0BehindAWillLeavesRoomForJobs(boolean clean) {
        start(Map.of());
        ScriptedDevice worker = stalledDashboard(clean);
        jobs(2);
        device(AT_LEAST_ONCE);
        ScriptedDevice device = device(AT_LEAST_ONCE);
        for (int i = 0; i < 900; i++) {
            device.publish("telemetry", AT_MOST_ONCE, false, 4, 5);
        }
        bed.step(500);
        jobs(600);
        drain(worker);
        bed.step(10_000);
        assertEquals(602, worker.numbers.stream().filter(it -> it >= JOB).count());
        assertEquals(251, worker.atQos0.size());
    }

    @ParameterizedTest
    @CsvSource({"false, reject-new", "false, drop-oldest", "true, reject-new", "true, drop-oldest"})
    void queuedQos0TakesNoPlaceOfAJob(boolean clean, String policy) {
        start(Map.of("mqtt.queue.policy", policy));
        ScriptedDevice worker = stalledDashboard(clean);
        jobs(2);
        device(AT_LEAST_ONCE);
        ScriptedDevice device = device(AT_LEAST_ONCE);
        for (int i = 0; i < 400; i++) {
            device.publish("telemetry", AT_MOST_ONCE, false, 4, 5);
        }
        bed.step(500);
        jobs(997);
        drain(worker);
        bed.step(20_000);
        assertEquals(999, worker.numbers.stream().filter(it -> it >= JOB).count());
    }

    @ParameterizedTest
    @CsvSource({"false, false", "false, true", "true, false", "true, true"})
    void qos0StatusesTakeNoPlaceOfAJob(boolean clean, boolean wills) {
        start(Map.of("mqtt.queue.maxMessages", "100"));
        ScriptedDevice worker = stalledDashboard(clean);
        ScriptedDevice producer = jobs(2);
        producer.publish("state", AT_LEAST_ONCE, true, 4, ONLINE);
        for (int i = 0; i < 60; i++) {
            if (wills) {
                ScriptedDevice device = device(AT_MOST_ONCE);
                bed.step(100);
                device.socket.close();
            } else {
                producer.publish("state/" + i, AT_MOST_ONCE, true, 4, ONLINE);
            }
            bed.step(100);
        }
        bed.step(2_000);
        jobs(97);
        drain(worker);
        assertEquals(99, worker.numbers.stream().filter(it -> it >= JOB).count());
    }

    @ParameterizedTest
    @CsvSource({"false, reject-new", "false, drop-oldest", "true, reject-new", "true, drop-oldest"})
    void moreQos0WillsThanTheLimitTakeNoPlaceOfAJob(boolean clean, String policy) {
        start(Map.of("mqtt.queue.maxMessages", "30", "mqtt.queue.policy", policy));
        ScriptedDevice worker = stalledDashboard(clean);
        jobs(2).publish("state", AT_LEAST_ONCE, true, 4, ONLINE);
        for (int i = 0; i < 50; i++) {
            ScriptedDevice device = device(AT_MOST_ONCE);
            bed.step(100);
            device.socket.close();
            bed.step(100);
        }
        bed.step(2_000);
        jobs(27);
        drain(worker);
        assertEquals(29, worker.numbers.stream().filter(it -> it >= JOB).count());
    }

    @ParameterizedTest
    @ValueSource(strings = {"reject-new", "drop-oldest"})
    void expiredQos0MessagesLeaveNoRoomBeyondTheLimit(String policy) {
        start(Map.of("mqtt.queue.maxMessages", "30", "mqtt.queue.policy", policy));
        ScriptedDevice worker = stalledDashboard(false);
        jobs(2).publish("state", AT_LEAST_ONCE, true, 4, ONLINE);
        bed.step(100);
        ScriptedDevice sensor =
                new ScriptedDevice(bed.world(), bed.machine(leader), "sensor", true, 0, 1);
        long expiresAt = bed.clock().millis() + 2_000;
        Message status =
                new Message(Topic.of("state"), new byte[4], MessageProperties.NONE, expiresAt);
        for (int i = 0; i < 5; i++) {
            sensor.send(new Publish(status, AT_MOST_ONCE, true, false, 0));
        }
        bed.step(20_000);
        jobs(40);
        drain(worker);
        assertEquals(30, worker.numbers.size());
    }

    @Test
    void theFirstDelayedMessageOfAShardIsNotTakenForAWill() {
        start(Map.of("delayed.enabled", "true"));
        ScriptedDevice worker = stalledDashboard(false);
        ScriptedDevice producer = jobs(1);
        producer.publish("$delayed/1/jobs", AT_LEAST_ONCE, false, 4, 2);
        bed.step(3_000);
        producer.publish("stop", AT_MOST_ONCE, false, 4, STOP);
        bed.step(500);
        drain(worker);
        assertEquals(List.of(JOB, STOP, 2), worker.numbers);
    }

    @Test
    void aReplayAtQos0PassesALongBacklogOfACleanSession() {
        start(Map.of());
        ScriptedDevice producer = client("config");
        producer.publish("config", AT_MOST_ONCE, true, 4, 5);
        ScriptedDevice worker = stalled(true).subscribe("jobs");
        jobs(600);
        worker.subscribe("config");
        bed.step(500);
        assertEquals(List.of(JOB, 5), worker.numbers);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void retainedWritesKeepTheirOrderBehindAFullWindow(boolean clean) {
        start(Map.of());
        ScriptedDevice dashboard = stalledDashboard(clean);
        ScriptedDevice first = client("first");
        ScriptedDevice second =
                new ScriptedDevice(bed.world(), bed.machine(leader), "second", true, 0, 1);
        first.publish("backlog", AT_LEAST_ONCE, false, 4, 2);
        first.publish("valve", AT_LEAST_ONCE, true, 4, 3);
        bed.step(500);
        second.publish("stop", AT_MOST_ONCE, false, 4, STOP);
        second.publish("valve", AT_MOST_ONCE, true, 4, 4);
        second.publish("valve", AT_MOST_ONCE, false, 4, 5);
        bed.step(500);
        first.publish("valve", AT_LEAST_ONCE, true, 4, 6);
        bed.step(500);
        assertEquals(List.of(2, STOP), dashboard.numbers);
        drain(dashboard);
        assertEquals(List.of(2, STOP, 3, 4, 5, 6), dashboard.numbers);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theRepairOfADroppedUpdateFollowsTheQueuedOnes(boolean clean) {
        start(Map.of());
        ScriptedDevice dashboard = stalledDashboard(clean);
        fillTheQueue();
        drain(dashboard);
        assertEquals(clean ? List.of(2, 3, 4, 6) : List.of(2, 3, 6), updates(dashboard));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theRepairOfADroppedDeletionFollowsTheQueuedUpdates(boolean clean) {
        start(Map.of());
        ScriptedDevice dashboard = stalledDashboard(clean);
        Message deletion = Message.of(Topic.of("valve"), new byte[0]);
        ScriptedDevice device = fillTheQueue();
        device.send(new Publish(deletion, AT_MOST_ONCE, true, false, 0));
        device.publish("backlog", AT_LEAST_ONCE, false, 4, JOB);
        bed.step(500);
        drain(dashboard);
        assertEquals(clean ? List.of(2, 3, 4, EMPTY) : List.of(2, 3, EMPTY), updates(dashboard));
    }

    /** Returns the received status updates, and checks that they displaced no QoS 1 job. */
    private static List<Integer> updates(ScriptedDevice dashboard) {
        assertTrue(dashboard.numbers.stream().filter(it -> it == JOB).count() >= 5);
        return dashboard.numbers.stream().filter(it -> it != JOB).toList();
    }

    /**
     * Update 2 waits for the window, 3 and 4 fill the QoS 0 allowance, and the rest are dropped.
     */
    private ScriptedDevice fillTheQueue() {
        ScriptedDevice device = jobs(1);
        device.publish("valve", AT_LEAST_ONCE, true, 4, 2);
        for (int number = 3; number <= 6; number++) {
            device.publish("valve", AT_MOST_ONCE, true, number <= 4 ? 900_000 : 4, number);
            device.publish("backlog", AT_LEAST_ONCE, false, 4, JOB);
            bed.step(500);
        }
        return device;
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRetainedQos0WillFollowsTheReplayThatWaitsBehindAFullWindow(boolean clean) {
        start(Map.of());
        ScriptedDevice device = device(AT_MOST_ONCE);
        device.publish("a", AT_LEAST_ONCE, true, 4, 7);
        device.publish("t", AT_LEAST_ONCE, true, 4, ONLINE);
        bed.step(500);
        ScriptedDevice dashboard = stalledDashboard(clean);
        bed.step(500);
        device.socket.close();
        bed.step(500);
        drain(dashboard);
        assertEquals(List.of(7, ONLINE, OFFLINE), dashboard.numbers);
    }

    private void start(Absence absence) {
        start(Map.of("mqtt.sessions.offlineInMemory", absence == Absence.EVICTION ? "0" : "1000"));
    }

    private void start(Map<String, String> more) {
        Map<String, String> settings = new HashMap<>(more);
        settings.put("mqtt.queue.qos0WhileOffline", "false");
        bed = new Testbed(1, true, settings, node -> node.set("cluster.shards", "1"));
        assertTrue(bed.world().passUntil(60_000, bed::isReady));
        bed.step(1_000);
        leader = bed.leaderOf(0);
        deviceNode = (leader + 1) % 3;
        dashboardNode = (leader + 2) % 3;
    }

    private ScriptedDevice returnAfter(Absence absence, ScriptedDevice before) {
        before.socket.close();
        bed.step(3_000);
        if (absence == Absence.LEADER_CHANGE) {
            bed.transfer(0, deviceNode);
            assertTrue(bed.world().passUntil(10_000, () -> bed.leaderOf(0) == deviceNode));
            bed.step(1_000);
        }
        ScriptedDevice next = stalled(false);
        bed.step(500);
        return next;
    }

    private ScriptedDevice jobs(int count) {
        ScriptedDevice producer = client("producer");
        for (int i = 0; i < count; i++) {
            producer.publish("jobs", AT_LEAST_ONCE, false, 4, JOB + i);
            bed.step(10);
        }
        bed.step(500);
        return producer;
    }

    private ScriptedDevice stalledDashboard(boolean clean) {
        return stalled(clean).subscribe("#");
    }

    /** A client with a Receive Maximum of 1 that acknowledges nothing. */
    private ScriptedDevice stalled(boolean clean) {
        return new ScriptedDevice(
                bed.world(), bed.machine(dashboardNode), "dashboard", clean, 0, 1, null, false);
    }

    private void drain(ScriptedDevice dashboard) {
        dashboard.acknowledges = true;
        dashboard.acknowledgeAll();
        bed.step(3_000);
    }

    private ScriptedDevice client(String id) {
        return new ScriptedDevice(bed.world(), bed.machine(deviceNode), id, true, 0, 10);
    }

    private ScriptedDevice device(QoS willQos) {
        Will will = new Will(Message.of(Topic.of("t"), new byte[4]), willQos, true, 0, -1);
        return new ScriptedDevice(
                bed.world(), bed.machine(deviceNode), "device", true, 0, 10, will);
    }
}
