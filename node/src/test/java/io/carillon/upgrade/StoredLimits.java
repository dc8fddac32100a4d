package io.carillon.upgrade;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.carillon.mqtt.packet.Disconnect;
import io.carillon.mqtt.packet.QoS;
import io.carillon.mqtt.packet.ReasonCode;
import io.carillon.testing.Release;
import java.io.IOException;

/** Limits that were set at run time. */
final class StoredLimits implements Part {
    @Override
    public Release since() {
        return Release.SEVENTH;
    }

    @Override
    public void store(Nodes nodes) {
        nodes.command("limit set --client limited --max-payload 8");
        nodes.command("limit set --group chatty --rate 71 --byte-rate 4KiB --per-client");
        nodes.command("limit set --tenant globex --max-connections 93");
    }

    @Override
    public void find(Nodes nodes) throws IOException {
        nodes.awaitOutput("(?s)(?=.*chatty[^\n]*71[^\n]*4)(?=.*globex[^\n]*93)", "limit list");
        PacketClient limited = nodes.connect(Login.ofOneConnection("limited"));
        limited.publish("queues/limited", "12345678");
        limited.send(Samples.plain("queues/limited", "123456789", QoS.AT_MOST_ONCE));
        assertEquals(ReasonCode.PACKET_TOO_LARGE, limited.expect(Disconnect.class).reason());
    }
}
