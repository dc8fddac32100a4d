package io.carillon.simulation;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.carillon.mqtt.packet.Message;
import io.carillon.mqtt.packet.QoS;
import io.carillon.mqtt.packet.Topic;
import io.carillon.mqtt.packet.Unsubscribe;
import io.carillon.mqtt.packet.UserProperties;
import io.carillon.mqtt.packet.Will;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Which clean sessions a node disconnects after the cluster has gone on without it. */
class MissedMessagesNoticeTest {
    private final Testbed bed = new Testbed(1, false, Map.of(), _ -> {});

    @Test
    void aFormerSubscriberIsDisconnectedButNotAPublisher() {
        bed.step(1_000);
        ScriptedDevice publisher = device("publisher");
        ScriptedDevice former = device("former").subscribe();
        former.send(new Unsubscribe(2, List.of("t"), UserProperties.NONE));
        bed.step(100);
        assertTrue(former.unsubscribed);

        bed.machine(0).clients().connections().messagesMissed();
        bed.step(1_000);
        assertFalse(former.socket.isOpenAtServer());
        assertTrue(publisher.socket.isOpenAtServer());
    }

    private ScriptedDevice device(String id) {
        Will will =
                new Will(Message.of(Topic.of("gone"), new byte[4]), QoS.AT_MOST_ONCE, false, 0, -1);
        return new ScriptedDevice(bed.world(), bed.machine(0), id, true, 0, 0, will);
    }
}
