package io.carillon.protocol;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.carillon.mqtt.packet.MqttVersion;
import io.carillon.mqtt.packet.Puback;
import io.carillon.mqtt.packet.QoS;
import io.carillon.mqtt.packet.ReasonCode;
import io.carillon.testing.Commands;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Birth certificates and who may read them. */
final class SparkplugAwareTest {
    @RegisterExtension static final Node NODE = new Node("mqtt.sparkplugAware=true", Node.ACL);

    private static final String CERTIFICATES = "$sparkplug/certificates/spBv1.0/";

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void onlyReadableBirthsBecomeCertificates(boolean persistent) throws IOException {
        String edge = "edge-" + persistent;
        Peer publisher = NODE.connect(Hello.from(MqttVersion.V5, edge).durable().build());
        publisher.publish("spBv1.0/secret/NBIRTH/" + edge, "hidden", QoS.AT_LEAST_ONCE);
        publisher.publish("spBv1.0/g/NBIRTH/" + edge, "old", QoS.AT_MOST_ONCE);
        publisher.publish("spBv1.0/g/NBIRTH/" + edge, "node", QoS.EXACTLY_ONCE);

        Hello hello = Hello.from(MqttVersion.V5, "host-" + persistent);
        Peer host = NODE.connect((persistent ? hello.durable() : hello).build());
        host.subscribe(CERTIFICATES + "+/+/" + edge + "/#", QoS.AT_LEAST_ONCE);
        assertTrue(host.expectMessage("node").retain());
        for (String other :
                List.of("secret/NBIRTH/%s", "g/NDATA/%s", "g/NBIRTH/%s/d", "g/DBIRTH/%s")) {
            publisher.publish("spBv1.0/" + other.formatted(edge), other, QoS.AT_LEAST_ONCE);
        }
        publisher.publish("spBv1.0/g/DBIRTH/" + edge + "/d", "device", QoS.AT_MOST_ONCE);
        assertEquals(
                CERTIFICATES + "g/DBIRTH/" + edge + "/d",
                host.expectMessage("device").message().topic().name());
    }

    @Test
    void aClientCannotForgeACertificate() throws IOException {
        Peer client = NODE.connect(MqttVersion.V5, "forger");
        client.send(Peer.publish(CERTIFICATES + "g/NBIRTH/e", "x", QoS.AT_LEAST_ONCE, true, 1));
        assertEquals(ReasonCode.NOT_AUTHORIZED, client.expect(Puback.class).reason());
    }

    @Test
    @Tag("programs")
    void theBirthsOfARealEdgeNodeAreRetained() {
        String output =
                Commands.runIn(
                        Path.of("src/test/browser"),
                        120,
                        List.of(
                                "node",
                                "sparkplug/births.mjs",
                                "mqtt://127.0.0.1:" + NODE.address().getPort()));
        assertTrue(output.contains("NBIRTH rpm=1450") && output.contains("DBIRTH bar=6"), output);
    }
}
