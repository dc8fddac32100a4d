package io.carillon.upgrade;

import io.carillon.mqtt.packet.QoS;
import io.carillon.testing.Release;
import java.io.IOException;
import java.util.List;

/** A paused bridge with a rate limit, whose queue has a retained message at QoS 0. */
final class BridgedStatuses implements Part {
    private static final String TOPIC = "managed/status";

    @Override
    public Release since() {
        return Release.SEVENTH;
    }

    @Override
    public void store(Nodes nodes) throws IOException {
        nodes.command(
                "bridge create statuses",
                ManagedBridge.remote(nodes),
                "--set=publishRate.messages=57",
                "--set=fetchRetained=false",
                "--set=topics=" + TOPIC + " out 1 \"\" arrived/");
        nodes.command("bridge pause statuses");
        PacketClient device = nodes.connect(Login.ofOneConnection("publisher"));
        device.publish(
                List.of(
                        Samples.of(
                                Samples.plain(TOPIC, "online", QoS.AT_MOST_ONCE).message(),
                                QoS.AT_MOST_ONCE,
                                true)));
        device.disconnect();
        nodes.awaitOutput("online", "queue list --payloads $bridge/statuses");
    }

    @Override
    public void find(Nodes nodes) throws IOException {
        nodes.awaitOutput("messages\\W+57", "export");
        nodes.command("bridge update statuses", ManagedBridge.remote(nodes));
        nodes.command("bridge resume statuses");
        nodes.awaitOutput("^online", "retained get arrived/" + TOPIC);
    }
}
