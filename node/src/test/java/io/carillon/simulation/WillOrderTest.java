package io.carillon.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.carillon.mqtt.packet.Message;
import io.carillon.mqtt.packet.Publish;
import io.carillon.mqtt.packet.QoS;
import io.carillon.mqtt.packet.Topic;
import io.carillon.mqtt.packet.Will;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** P13: a will follows its own connection's messages, and precedes those of the next one. */
class WillOrderTest {
    private static final int OFFLINE = 0;
    private static final int ONLINE = 1;

    private Testbed bed;
    private int leader;
    private int deviceNode;
    private int dashboardNode;

    @ParameterizedTest
    @EnumSource(QoS.class)
    void aWillFollowsTheMessagesOfItsConnection(QoS qos) {
        start(Map.of());
        ScriptedDevice dashboard = dashboard(dashboardNode);
        ScriptedDevice device = device(deviceNode, true, 0);
        bed.cut(deviceNode, dashboardNode);
        device.publish("t", qos, false, 4, ONLINE);
        device.socket.close();
        bed.step(200);
        bed.heal();
        bed.step(3_000);
        assertEquals(List.of(ONLINE, OFFLINE), dashboard.numbers);
    }

    @Test
    void orderingAWillCountsNoFailedRequest() {
        start(Map.of());
        ScriptedDevice dashboard = dashboard(dashboardNode);
        ScriptedDevice device = device(deviceNode, true, 0);
        long before = bed.machine(deviceNode).failedCalls();
        device.publish("t", QoS.AT_MOST_ONCE, false, 4, ONLINE);
        device.socket.close();
        bed.step(1_000);
        assertEquals(List.of(ONLINE, OFFLINE), dashboard.numbers);
        assertEquals(before, bed.machine(deviceNode).failedCalls());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aWillThatIsStuckInALinkNeitherBlocksNorFollowsTheNextConnection(boolean clean) {
        start(Map.of("cluster.failureTimeout", "40s"));
        ScriptedDevice dashboard = dashboard(dashboardNode);
        device(deviceNode, clean, 0);
        bed.cut(leader, dashboardNode);
        ScriptedDevice next = device(deviceNode, clean, 0);
        next.publish("t", QoS.AT_LEAST_ONCE, true, 4, ONLINE);
        bed.step(3_500);
        assertTrue(next.connected);
        bed.step(3_000);
        bed.heal();
        bed.step(15_000);
        assertEquals(List.of(OFFLINE, ONLINE), dashboard.numbers);
        assertEquals(List.of(ONLINE), dashboard(leader).numbers);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void onlyTheQos0StatusOfItsClientWaitsForAWillBehindAFullWindow(boolean clean) {
        start(Map.of());
        ScriptedDevice dashboard = stalledDashboard(clean);
        ScriptedDevice other =
                new ScriptedDevice(bed.world(), bed.machine(deviceNode), "other", true, 0, 1);
        other.publish("t", QoS.AT_LEAST_ONCE, false, 4, 7);
        device(deviceNode, true, 0);
        ScriptedDevice next = device(deviceNode, true, 0);
        next.publish("t", QoS.AT_MOST_ONCE, true, 4, ONLINE);
        next.publish("telemetry", QoS.AT_MOST_ONCE, false, 4, 6);
        bed.step(500);
        other.publish("t", QoS.AT_MOST_ONCE, false, 4, 8);
        bed.step(500);
        dashboard.acknowledgeAll();
        bed.step(500);
        assertEquals(List.of(7, 6, 8, OFFLINE, ONLINE), dashboard.numbers);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRetainedQos0WillFollowsTheStatusThatWaitsBehindAFullWindow(boolean clean) {
        start(Map.of());
        ScriptedDevice dashboard = stalledDashboard(clean);
        ScriptedDevice device = device(deviceNode, true, 0, QoS.AT_MOST_ONCE);
        device.publish("backlog", QoS.AT_LEAST_ONCE, false, 4, 7);
        device.publish("t", QoS.AT_LEAST_ONCE, true, 4, ONLINE);
        bed.step(500);
        device.socket.close();
        bed.step(500);
        drain(dashboard);
        assertEquals(List.of(7, ONLINE, OFFLINE), dashboard.numbers);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void retainedWritesOfOneTopicKeepTheirOrderBehindAFullWindow(boolean clean) {
        start(Map.of());
        ScriptedDevice dashboard = stalledDashboard(clean);
        ScriptedDevice first = device(deviceNode, true, 0);
        ScriptedDevice second =
                new ScriptedDevice(bed.world(), bed.machine(leader), "second", true, 0, 1);
        first.publish("backlog", QoS.AT_LEAST_ONCE, false, 4, 2);
        first.publish("valve", QoS.AT_LEAST_ONCE, true, 4, 3);
        bed.step(500);
        second.publish("valve", QoS.AT_MOST_ONCE, true, 4, 4);
        second.publish("valve", QoS.AT_MOST_ONCE, false, 4, 5);
        second.publish("stop", QoS.AT_MOST_ONCE, true, 4, 6);
        bed.step(500);
        first.publish("valve", QoS.AT_LEAST_ONCE, true, 4, 7);
        bed.step(500);
        assertEquals(List.of(2, 6), dashboard.numbers);
        drain(dashboard);
        assertEquals(List.of(2, 6, 3, 4, 5, 7), dashboard.numbers);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theRepairOfADroppedUpdateFollowsTheHeldOnes(boolean clean) {
        start(Map.of());
        ScriptedDevice dashboard = stalledDashboard(clean);
        overflowTheHold();
        drain(dashboard);
        assertUpdatesEndWith(6, dashboard, clean);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theRepairOfADroppedDeletionFollowsTheHeldUpdates(boolean clean) {
        start(Map.of());
        ScriptedDevice dashboard = stalledDashboard(clean);
        Message deletion = Message.of(Topic.of("valve"), new byte[0]);
        ScriptedDevice device = overflowTheHold();
        device.send(new Publish(deletion, QoS.AT_MOST_ONCE, true, false, 0));
        device.publish("backlog", QoS.AT_LEAST_ONCE, false, 4, 7);
        bed.step(500);
        drain(dashboard);
        assertUpdatesEndWith(ScriptedDevice.EMPTY, dashboard, clean);
    }

    private static void assertUpdatesEndWith(int last, ScriptedDevice dashboard, boolean clean) {
        List<Integer> updates =
                dashboard.numbers.stream().filter(it -> it != 1 && it != 7).toList();
        // A clean session has less memory for its hold.
        assertEquals(clean ? List.of(2, 3, last) : List.of(2, 3, 4, last), updates);
    }

    /** Update 2 waits for the window, the large ones fill the hold, and the rest are dropped. */
    private ScriptedDevice overflowTheHold() {
        ScriptedDevice device = device(deviceNode, true, 0);
        device.publish("backlog", QoS.AT_LEAST_ONCE, false, 4, 1);
        device.publish("valve", QoS.AT_LEAST_ONCE, true, 4, 2);
        for (int number = 3; number <= 6; number++) {
            device.publish("valve", QoS.AT_MOST_ONCE, true, number <= 4 ? 1_048_500 : 4, number);
            device.publish("backlog", QoS.AT_LEAST_ONCE, false, 4, 7);
            bed.step(500);
        }
        return device;
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRetainedQos0WillFollowsTheReplayThatWaitsBehindAFullWindow(boolean clean) {
        start(Map.of());
        ScriptedDevice device = device(deviceNode, true, 0, QoS.AT_MOST_ONCE);
        device.publish("a", QoS.AT_LEAST_ONCE, true, 4, 7);
        device.publish("t", QoS.AT_LEAST_ONCE, true, 4, ONLINE);
        bed.step(500);
        ScriptedDevice dashboard = stalledDashboard(clean);
        bed.step(500);
        device.socket.close();
        bed.step(500);
        drain(dashboard);
        assertEquals(List.of(7, ONLINE, OFFLINE), dashboard.numbers);
    }

    @Test
    void aHeldMessageCountsAsDroppedWhenItsSubscriberLeaves() {
        start(Map.of());
        ScriptedDevice dashboard = stalledDashboard(false);
        ScriptedDevice device = device(deviceNode, true, 0);
        device.publish("backlog", QoS.AT_LEAST_ONCE, false, 4, 1);
        device.publish("valve", QoS.AT_LEAST_ONCE, true, 4, 2);
        device.publish("valve", QoS.AT_MOST_ONCE, true, 4, 3);
        bed.step(500);
        dashboard.socket.close();
        bed.step(500);
        assertEquals(1, bed.node(leader).shards().metrics().droppedOffline.sum());
    }

    @Test
    void aNewLeaderPublishesTheDueWillBeforeItAcceptsTheNextConnection() {
        start(Map.of());
        ScriptedDevice dashboard = dashboard(dashboardNode);
        device(deviceNode, true, 0);
        bed.cut(leader, dashboardNode);
        device(deviceNode, true, 0).publish("t", QoS.AT_LEAST_ONCE, true, 4, ONLINE);
        bed.crash(leader);
        bed.step(15_000);
        assertEquals(List.of(OFFLINE, ONLINE), dashboard.numbers);
    }

    @Test
    void aDelayedWillSurvivesAnUnansweredConnectAndALeaderChange() {
        for (int millis = 1; millis <= 16; millis += 3) {
            start(Map.of());
            ScriptedDevice dashboard = dashboard(dashboardNode);
            device(deviceNode, false, 20).socket.close();
            bed.step(500);
            bed.world().in(millis, () -> bed.cut(leader, deviceNode));
            ScriptedDevice attempt =
                    new ScriptedDevice(
                            bed.world(), bed.machine(deviceNode), "device", false, 0, 10);
            attempt.socket.close();
            bed.crash(leader);
            bed.step(40_000);
            assertEquals(
                    attempt.connected ? List.of() : List.of(OFFLINE),
                    dashboard.numbers,
                    "cut after " + millis + " ms");
        }
    }

    private void start(Map<String, String> settings) {
        bed = new Testbed(1, true, settings, node -> node.set("cluster.shards", "1"));
        assertTrue(bed.world().passUntil(60_000, bed::isReady));
        bed.step(1_000);
        leader = bed.leaderOf(0);
        deviceNode = (leader + 1) % 3;
        dashboardNode = (leader + 2) % 3;
    }

    private ScriptedDevice dashboard(int node) {
        ScriptedDevice dashboard =
                new ScriptedDevice(bed.world(), bed.machine(node), "dashboard" + node, true, 0, 10)
                        .subscribe();
        bed.step(500);
        return dashboard;
    }

    /** Its window has one message, and it acknowledges none. */
    private ScriptedDevice stalledDashboard(boolean clean) {
        ScriptedDevice dashboard =
                new ScriptedDevice(
                        bed.world(), bed.machine(dashboardNode), "dashboard", clean, 0, 1);
        dashboard.acknowledges = false;
        return dashboard.subscribe("#");
    }

    private void drain(ScriptedDevice dashboard) {
        dashboard.acknowledges = true;
        dashboard.acknowledgeAll();
        bed.step(500);
    }

    private ScriptedDevice device(int node, boolean clean, int willDelaySeconds) {
        return device(node, clean, willDelaySeconds, QoS.AT_LEAST_ONCE);
    }

    private ScriptedDevice device(int node, boolean clean, int willDelaySeconds, QoS willQos) {
        Will will =
                new Will(
                        Message.of(Topic.of("t"), new byte[4]),
                        willQos,
                        true,
                        willDelaySeconds,
                        -1);
        return new ScriptedDevice(bed.world(), bed.machine(node), "device", clean, 0, 10, will);
    }
}
