package io.carillon.protocol;

import io.carillon.mqtt.packet.MqttVersion;
import io.carillon.mqtt.packet.Puback;
import io.carillon.mqtt.packet.QoS;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Members of a shared subscription that cannot take their share. */
final class SkippedMemberTest {
    /**
     * Sparkplug certificates are topics that a client may subscribe to without being allowed to
     * receive them.
     */
    @RegisterExtension
    static final Node NODE =
            new Node(
                    "mqtt.sparkplugAware=true",
                    "mqtt.shared.maxBacklog=2",
                    "node.eventLoops=1",
                    Node.ACL);

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theShareOfAnUnauthorizedMemberGoesToAnother(boolean persistent) throws IOException {
        String topic = "spBv1.0/jobs/NBIRTH/" + persistent;
        Hello hello = Hello.from(MqttVersion.V5, "denied-" + persistent);
        Peer denied = NODE.connect((persistent ? hello.durable() : hello).build());
        Peer allowed = NODE.connect(MqttVersion.V5, "allowed");
        Peer publisher = NODE.connect(MqttVersion.V5, "publisher");
        denied.subscribe("$share/g/$sparkplug/certificates/" + topic, QoS.AT_LEAST_ONCE);
        allowed.subscribe("$share/g/$sparkplug/certificates/" + topic, QoS.AT_LEAST_ONCE);
        for (int i = 0; i < 4; i++) {
            publisher.publish(topic, "m" + i, QoS.AT_LEAST_ONCE);
            allowed.expectMessage("m" + i);
        }
        denied.expectNothing();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theShareOfAnUnauthorizedMemberWaitsForABackloggedOne(boolean persistent)
            throws IOException {
        String topic = "spBv1.0/jobs/NBIRTH/busy-" + persistent;
        String filter = "$share/g/$sparkplug/certificates/" + topic;
        Peer allowed =
                NODE.connect(Hello.from(MqttVersion.V5, "allowed").receiveMaximum(1).build());
        allowed.subscribe(filter, QoS.AT_LEAST_ONCE);
        Hello hello = Hello.from(MqttVersion.V5, "denied-busy-" + persistent);
        Peer denied = NODE.connect((persistent ? hello.durable() : hello).build());
        denied.subscribe(filter, QoS.AT_LEAST_ONCE);
        Peer publisher = NODE.connect(MqttVersion.V5, "publisher");
        for (int i = 0; i < 20; i++) {
            publisher.publish(topic, "m", QoS.AT_LEAST_ONCE);
        }
        for (int i = 0; i < 20; i++) {
            allowed.send(new Puback(allowed.expectMessage("m").packetId()));
        }
        denied.expectNothing();
    }

    @Test
    void aBackloggedCleanSessionIsSkipped() throws IOException {
        NODE.connect(Hello.from(MqttVersion.V5, "slow").receiveMaximum(1).build())
                .subscribe("$share/g/t", QoS.AT_LEAST_ONCE);
        Peer publisher = NODE.connect(MqttVersion.V5, "publisher");
        for (int i = 0; i < 3; i++) {
            publisher.publish("t", "backlog", QoS.AT_LEAST_ONCE);
        }
        Peer fast = NODE.connect(MqttVersion.V5, "fast");
        fast.subscribe("$share/g/t", QoS.AT_LEAST_ONCE);
        for (int i = 0; i < 4; i++) {
            publisher.publish("t", "m" + i, QoS.AT_LEAST_ONCE);
            fast.expectMessage("m" + i);
        }
    }
}
