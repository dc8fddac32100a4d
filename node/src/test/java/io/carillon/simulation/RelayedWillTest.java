package io.carillon.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.carillon.integration.definition.ConnectorKind;
import io.carillon.mqtt.packet.Message;
import io.carillon.mqtt.packet.QoS;
import io.carillon.mqtt.packet.Topic;
import io.carillon.mqtt.packet.Will;
import io.carillon.record.ShardHash;
import io.carillon.simulation.world.SimNode;
import io.carillon.simulation.world.SimOperator;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The next leader completes a will that was in flight when its client reconnected. */
class RelayedWillTest {
    private Testbed bed;

    /** A new leader may be elected before its node has loaded the group's route. */
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6})
    void aSharedGroupGetsItAfterAllNodesHaveCrashed(long seed) {
        bed = new Testbed(seed, true, Map.of("cluster.failureTimeout", "40s"), _ -> {});
        assertTrue(bed.world().passUntil(120_000, bed::isReady));
        bed.step(1_000);
        int deviceNode = leaderOf("device");
        String member =
                IntStream.range(0, 100)
                        .mapToObj(i -> "member" + i)
                        .filter(id -> leaderOf(id) != deviceNode)
                        .findFirst()
                        .orElseThrow();
        member(member).subscribe("$share/g/t");
        device(deviceNode);
        bed.cut(deviceNode, leaderOf(member));
        ScriptedDevice next =
                new ScriptedDevice(bed.world(), bed.machine(deviceNode), "device", true, 0, 10);
        bed.step(4_500);
        assertTrue(next.connected);

        IntStream.range(0, bed.size()).forEach(node -> bed.machine(node).crash());
        IntStream.range(0, bed.size()).forEach(bed::crash);
        IntStream.range(0, bed.size()).forEach(bed::restart);
        assertTrue(bed.world().passUntil(120_000, bed::isReady));
        bed.step(3_000);
        assertEquals(List.of(0), member(member).numbers);
    }

    /** The subscriber was offline for the relayed copy, and the original arrives late. */
    @Test
    void aMissedWillAtQos0DoesNotFollowTheNextConnectionsStatus() {
        Map<String, String> settings =
                Map.of(
                        "cluster.failureTimeout",
                        "40s",
                        "mqtt.queue.qos0WhileOffline",
                        "false",
                        "mqtt.sessions.offlineInMemory",
                        "1000");
        bed = new Testbed(1, true, settings, _ -> {});
        assertTrue(bed.world().passUntil(120_000, bed::isReady));
        bed.step(10_000);
        int leader = leaderOf("device");
        String id =
                IntStream.range(0, 100)
                        .mapToObj(i -> "member" + i)
                        .filter(each -> leaderOf(each) != leader)
                        .findFirst()
                        .orElseThrow();
        member(id).subscribe("t").socket.close();
        SimNode third = bed.machine(3 - leader - leaderOf(id));
        Will will =
                new Will(Message.of(Topic.of("t"), new byte[4]), QoS.AT_MOST_ONCE, false, 0, -1);
        new ScriptedDevice(bed.world(), third, "device", true, 0, 10, will);
        bed.cut(leader, leaderOf(id));
        ScriptedDevice next = new ScriptedDevice(bed.world(), third, "device", true, 0, 10);
        bed.step(4_500);
        assertTrue(next.connected);
        next.publish("t", QoS.AT_LEAST_ONCE, false, 4, 1);
        bed.step(500);

        ScriptedDevice returned = member(id);
        bed.heal();
        bed.step(10_000);
        assertEquals(List.of(1), returned.numbers);
    }

    /** The will waits for a fence that a node cannot confirm, and that node misses the copy. */
    @Test
    void aCleanSessionGetsAWillThatWaitedForAnAddedPartition() {
        bed = new Testbed(1, true, Map.of("cluster.failureTimeout", "40s"), _ -> {});
        assertTrue(bed.world().passUntil(120_000, bed::isReady));
        growQueue(1);
        bed.step(3_000);
        int leader = leaderOf("device");
        int cutOff = (leader + 1) % 3;
        int third = (leader + 2) % 3;
        for (int shard = 0; shard < Testbed.SHARDS; shard++) {
            bed.transfer(shard, leader);
        }
        bed.step(1_000);
        ScriptedDevice dashboard =
                new ScriptedDevice(bed.world(), bed.machine(third), "dashboard", true, 0, 10)
                        .subscribe("t");
        ScriptedDevice first = device(leader);

        growQueue(32);
        assertTrue(
                bed.world()
                        .passUntil(
                                30_000,
                                () -> bed.node(leader).router().isRepartitioning(Topic.of("t"))));
        bed.cut(leader, cutOff);
        bed.cut(third, cutOff);
        first.socket.close();
        bed.step(100);
        new ScriptedDevice(bed.world(), bed.machine(cutOff), "device", true, 0, 10);
        bed.step(4_500);
        assertEquals(List.of(), dashboard.numbers);

        bed.crash(leader);
        bed.restart(leader);
        bed.step(60_000);
        assertEquals(List.of(0), dashboard.numbers);
    }

    private void growQueue(int partitions) {
        Map<String, ?> queue =
                Map.of("filter", "t", "strategy", "sticky-topic", "partitions", partitions);
        var _ =
                new SimOperator(bed.machine(leaderOf("device")))
                        .define(ConnectorKind.WORK_QUEUE, "q", queue);
    }

    private int leaderOf(String clientId) {
        return bed.leaderOf(ShardHash.shardOf(clientId, Testbed.SHARDS));
    }

    private ScriptedDevice member(String id) {
        return new ScriptedDevice(bed.world(), bed.machine(leaderOf(id)), id, false, 0, 10);
    }

    private ScriptedDevice device(int node) {
        Message offline = Message.of(Topic.of("t"), new byte[4]);
        Will will = new Will(offline, QoS.AT_LEAST_ONCE, false, 0, -1);
        return new ScriptedDevice(bed.world(), bed.machine(node), "device", true, 0, 10, will);
    }
}
