package io.carillon.upgrade;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.carillon.mqtt.packet.Puback;
import io.carillon.mqtt.packet.Publish;
import io.carillon.mqtt.packet.QoS;
import io.carillon.mqtt.packet.ReasonCode;
import io.carillon.testing.Release;
import java.io.IOException;

/** A user whose attribute selects its topics, with a backlog on a filter that has its client ID. */
final class ClientAttributes implements Part {
    private static final String TOPIC = "tenants/acme/kiln-1";
    private static final Login KILN = Login.durable("kiln-1").as("kiln", Logins.PASSWORD);
    private static final Login PANEL = Login.ofOneConnection("panel").as("kiln", Logins.PASSWORD);
    private static final String MANIFEST =
            """
            users:
              kiln:
                passwordHashes: ["HASH"]
                attributes: {tenant: acme}
                rules: [{allow: all, topics: ["tenants/${attr.tenant}/#"]}]
            """;

    @Override
    public Release since() {
        return Release.FIFTH;
    }

    @Override
    public void store(Nodes nodes) throws IOException {
        nodes.apply("tenants", MANIFEST);
        PacketClient kiln = nodes.connect(KILN);
        kiln.subscribe(TOPIC);
        kiln.disconnect();
        PacketClient panel = nodes.connect(PANEL);
        panel.publish(TOPIC, "queued");
        panel.disconnect();
    }

    @Override
    public void find(Nodes nodes) throws IOException {
        PacketClient panel = nodes.connect(PANEL);
        panel.publish(TOPIC, "upgraded");
        Publish denied = Samples.plain("tenants/other/kiln-1", "denied", QoS.AT_LEAST_ONCE);
        panel.send(new Publish(denied.message(), denied.qos(), false, false, 1));
        assertEquals(ReasonCode.NOT_AUTHORIZED, panel.expect(Puback.class).reason());
        panel.disconnect();
        PacketClient kiln = nodes.connect(KILN);
        kiln.expectPayloads("queued", "upgraded");
        kiln.disconnect();
    }
}
