package io.carillon.upgrade;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.carillon.testing.Release;
import java.io.IOException;
import java.net.InetSocketAddress;

/**
 * A paused bridge that was defined through the API, with a backlog. It leads back to the same
 * broker.
 */
final class ManagedBridge implements Part {
    private static final String TOPIC = "managed/bridged";

    @Override
    public Release since() {
        return Release.THIRD;
    }

    @Override
    public void store(Nodes nodes) throws IOException {
        nodes.command(
                "bridge create cloud",
                remote(nodes),
                "--set=topics=" + TOPIC + " out 1 \"\" arrived/");
        nodes.command("bridge pause cloud");
        nodes.publish(TOPIC, "first", "second");
        assertEquals(2, nodes.describe("$bridge/cloud").getQueue().getMessages());
    }

    @Override
    public void find(Nodes nodes) throws IOException {
        PacketClient subscriber = nodes.connect(Login.ofOneConnection("in-the-cloud"));
        subscriber.subscribe("arrived/" + TOPIC);
        nodes.awaitOutput("cloud .*paused", "bridge list");
        nodes.command("bridge update cloud", remote(nodes));
        nodes.command("bridge resume cloud");
        subscriber.expectPayloads("first", "second");
        subscriber.disconnect();
    }

    static String remote(Nodes nodes) {
        InetSocketAddress address = nodes.mqtt();
        return "--set=remotes=" + address.getHostString() + ":" + address.getPort();
    }
}
