package io.carillon.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.carillon.mqtt.packet.Disconnect;
import io.carillon.mqtt.packet.Message;
import io.carillon.mqtt.packet.QoS;
import io.carillon.mqtt.packet.ReasonCode;
import io.carillon.mqtt.packet.Subscribe;
import io.carillon.mqtt.packet.SubscriptionOptions;
import io.carillon.mqtt.packet.SubscriptionOptions.RetainHandling;
import io.carillon.mqtt.packet.Topic;
import io.carillon.record.PublishSequence;
import io.carillon.shard.Shards;
import io.carillon.shard.api.DiskSpace;
import io.carillon.shard.api.Publication;
import java.nio.ByteBuffer;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A retained QoS 2 write reaches persistent sessions first, and the store with its retry. */
class StaleReplayTest {
    private final Testbed bed = new Testbed(1, true, Map.of(), _ -> {});
    private Shards shards;
    private List<String> ids;
    private String publisher = "device";

    @BeforeEach
    void retainTheFirstValue() {
        bed.step(5_000);
        shards = bed.node(0).shards();
        int other = (shards.number("t") + 1) % Testbed.SHARDS;
        ids =
                IntStream.range(0, 100)
                        .mapToObj(i -> "mirror" + i)
                        .filter(id -> shards.number(id) == other)
                        .toList();
        retain(1, false);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void onlyTheSessionThatWasReplayedTheOlderValueGetsTheWriteAgain(boolean offline) {
        ScriptedDevice mirror = connect(0, 0).subscribe();
        ScriptedDevice bystander = connect(1, 0).subscribe();
        retainWhileTheStoreIsFull(2);
        mirror.subscribe();
        bed.step(1_000);
        assertEquals(List.of(1, 2, 1), mirror.numbers);

        if (offline) {
            mirror.send(new Disconnect(ReasonCode.SUCCESS, null));
            bed.step(5_000);
        }
        retain(2, true);
        if (offline) {
            mirror = connect(0, 0);
        }
        bed.step(1_000);

        assertEquals(offline ? List.of(2) : List.of(1, 2, 1, 2), mirror.numbers);
        assertEquals(List.of(1, 2), bystander.numbers);
    }

    @Test
    void aWriterWithNoLocalDoesNotGetItsWriteBack() {
        ScriptedDevice writer = connect(0, 10);
        connect(1, 0).subscribe();
        publisher = ids.getFirst();
        retainWhileTheStoreIsFull(2);
        writer.send(
                Subscribe.of(
                        1,
                        "t",
                        new SubscriptionOptions(
                                QoS.EXACTLY_ONCE, true, false, RetainHandling.ALWAYS)));
        bed.step(1_000);
        retain(2, true);
        assertEquals(List.of(1), writer.numbers);
    }

    @Test
    void aRetryOfAnOverwrittenWriteRepeatsNothing() {
        ScriptedDevice mirror = connect(0, 0).subscribe();
        retain(2, false);
        retain(3, false);
        mirror.subscribe();
        retain(2, true);
        assertEquals(List.of(1, 2, 3, 3), mirror.numbers);
    }

    private ScriptedDevice connect(int index, int receiveMaximum) {
        ScriptedDevice device =
                new ScriptedDevice(
                        bed.world(), bed.machine(0), ids.get(index), false, 0, receiveMaximum);
        device.acknowledges = true;
        device.acknowledgeAll();
        return device;
    }

    private void retainWhileTheStoreIsFull(int number) {
        BitSet full = new BitSet();
        full.set(shards.number("t"));
        DiskSpace disk = bed.node(bed.leaderOf(shards.number("t"))).shards().diskSpace();
        disk.setPeers(new DiskSpace.Peers(full, new BitSet(), List.of("n")));
        retain(number, false);
        disk.setPeers(DiskSpace.Peers.NONE);
    }

    private void retain(int number, boolean repeat) {
        Message message = Message.of(Topic.of("t"), ByteBuffer.allocate(4).putInt(number).array());
        bed.publish(
                0,
                new Publication(message, QoS.EXACTLY_ONCE, true, publisher)
                        .with(new PublishSequence(7, number, repeat)),
                _ -> {});
        bed.step(500);
    }
}
