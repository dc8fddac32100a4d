package io.carillon.protocol;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.carillon.mqtt.packet.Connack;
import io.carillon.mqtt.packet.MqttVersion;
import io.carillon.mqtt.packet.Puback;
import io.carillon.mqtt.packet.Publish;
import io.carillon.mqtt.packet.QoS;
import io.carillon.mqtt.packet.ReasonCode;
import io.carillon.mqtt.packet.Unsuback;
import io.carillon.mqtt.packet.Unsubscribe;
import io.carillon.mqtt.packet.UserProperties;
import io.carillon.testing.RawConnection;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Configured server-side subscriptions, as a client sees them. */
final class AutoSubscribeTest {
    @RegisterExtension
    static final Node NODE = new Node("autoSubscribe.filters=to/%c, secret/%c, users/%u", Node.ACL);

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void isActiveBeforeThePipelinedFirstPacketAndSendsNoSuback(boolean persistent)
            throws IOException {
        String id = "device-" + persistent;
        Hello hello = Hello.from(MqttVersion.V5, id);
        RawConnection device = NODE.open(MqttVersion.V5);
        device.send((persistent ? hello.durable() : hello).build());
        device.send(Peer.publish("to/" + id, "echo", QoS.AT_MOST_ONCE, false, 0));
        device.expect(Connack.class);
        assertEquals("to/" + id, device.expect(Publish.class).message().topic().name());
        device.subscribe("own", QoS.AT_LEAST_ONCE);

        device.send(new Unsubscribe(1, List.of("to/" + id, "secret/" + id), UserProperties.NONE));
        assertEquals(
                List.of(ReasonCode.SUCCESS, ReasonCode.NO_SUBSCRIPTION_EXISTED),
                device.expect(Unsuback.class).reasons());
    }

    @ParameterizedTest
    @CsvSource({"'#', to/other", "+, to/other", "a/b, to/a/b"})
    void aClientIdCannotWidenTheFilter(String id, String topic) throws IOException {
        Peer device = NODE.connect(MqttVersion.V5, id);
        device.send(Peer.publish(topic, "x", QoS.AT_LEAST_ONCE, false, 1));
        assertEquals(ReasonCode.NO_MATCHING_SUBSCRIBERS, device.expect(Puback.class).reason());
    }
}
