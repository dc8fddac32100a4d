package io.carillon.upgrade;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.carillon.mqtt.packet.QoS;
import io.carillon.mqtt.packet.SubscriptionOptions;
import io.carillon.testing.Release;
import io.carillon.testing.cluster.ClusterNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** A tenant's session with a backlog, and a work queue whose group has another name. */
final class Tenants implements Part {
    private static final String LISTENER = "customers";
    private static final String TOPIC = "queues/tenant";
    private static final String JOBS = "queues/tenant-jobs";
    private static final Login CHARGER = Login.durable("charger");

    @Override
    public Release since() {
        return Release.SEVENTH;
    }

    @Override
    public List<String> settings(Path folder) {
        return List.of(
                "listeners." + LISTENER + ".type=mqtt",
                "listeners." + LISTENER + ".bind=" + ClusterNode.HOST + ":0",
                "listeners." + LISTENER + ".topicPrefix=globex/");
    }

    @Override
    public void store(Nodes nodes) throws IOException {
        nodes.command("work-queue create globex-jobs --set group=jobs --set filter=globex/" + JOBS);
        PacketClient charger = nodes.connect(LISTENER, CHARGER);
        charger.subscribe(TOPIC);
        charger.disconnect();
        PacketClient panel = nodes.connect(LISTENER, Login.ofOneConnection("panel"));
        panel.publish(TOPIC, "queued");
        panel.publish(JOBS, "job");
        panel.disconnect();
    }

    @Override
    public void find(Nodes nodes) throws IOException {
        PacketClient outsider = nodes.connect(CHARGER);
        assertFalse(outsider.isResumed());
        outsider.disconnect();
        assertEquals(1, nodes.describe("$tenant/globex:charger").getQueue().getMessages());
        PacketClient charger = nodes.connect(LISTENER, CHARGER);
        charger.expectPayloads("queued");
        charger.disconnect();
        PacketClient worker = nodes.connect(LISTENER, Login.ofOneConnection("worker"));
        worker.subscribe("$share/jobs/" + JOBS, SubscriptionOptions.of(QoS.AT_LEAST_ONCE), 0);
        worker.expectPayloads("job");
        worker.disconnect();
    }
}
