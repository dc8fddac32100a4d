package io.carillon.shard;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.carillon.mqtt.packet.QoS;
import io.carillon.record.Principal;
import io.carillon.session.QueueLimits;
import io.carillon.shard.TestClient.Options;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ClientClassTest {
    @Test
    void aUsersWindowAndQueueLimitApplyOnlineEvictedAndAfterARestart() {
        QueueLimits.ClientClass backends =
                new QueueLimits.ClientClass(
                        Set.of("backend"), Set.of("g"), new QueueLimits(10, 1 << 20, false, 5));
        QueueLimits limits =
                new QueueLimits(
                        3, 1 << 20, false, 2, 2, 2, List.of(backends), QueueLimits.Overflow.DROP);
        assertEquals(backends.limits(), limits.of(new Principal("member", Set.of("g"))));
        assertEquals(limits, limits.of(Principal.ANONYMOUS));
        TestNode node =
                TestNode.start(
                        1,
                        TestNode.evicting(TestSettings.of(limits, true, 10, 10, 1_000, 1_000), 0));
        Options backend = Options.DURABLE.user("backend");
        TestClient.connect(node, "b", backend).subscribe("t", QoS.AT_LEAST_ONCE).leave();
        TestClient.durable(node, "d").subscribe("t", QoS.AT_LEAST_ONCE).leave();
        for (int i = 0; i < 12; i++) {
            node.publish("t", "m", QoS.AT_LEAST_ONCE);
            node.run();
            if (i == 4) {
                node = node.crash();
            } else if (i == 7) {
                node.advanceSeconds(2);
            }
        }
        assertEquals(5, TestClient.connect(node, "b", backend).take().size());
        assertEquals(10, TestClient.connect(node, "b", backend).takeAndAcknowledge().size());
        assertEquals(2, TestClient.durable(node, "d").take().size());
        assertEquals(3, TestClient.durable(node, "d").takeAndAcknowledge().size());
    }
}
