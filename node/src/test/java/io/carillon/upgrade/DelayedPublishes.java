package io.carillon.upgrade;

import io.carillon.mqtt.packet.Publish;
import io.carillon.mqtt.packet.QoS;
import io.carillon.testing.Release;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * Two delayed messages: one becomes due while the nodes are down, the other in ten years, the
 * longest delay.
 */
final class DelayedPublishes implements Part {
    private static final String TOPIC = "managed/delayed";
    private static final Login SUBSCRIBER = Login.durable("alarm");
    private static final Login PUBLISHER = Logins.byFitter(Login.ofOneConnection("scheduler"));
    private static final Duration LONGEST = Duration.ofDays(3_650);

    @Override
    public Release since() {
        return Release.THIRD;
    }

    @Override
    public List<String> settings(Path folder) {
        return List.of("delayed.enabled=true", "delayed.maxDelay=" + LONGEST.toDays() + "d");
    }

    @Override
    public void store(Nodes nodes) throws IOException {
        PacketClient subscriber = nodes.connect(SUBSCRIBER);
        subscriber.subscribe(TOPIC);
        subscriber.disconnect();
        PacketClient publisher = nodes.connect(PUBLISHER);
        Publish message =
                Samples.plain(
                        "$delayed/" + LONGEST.toSeconds() + "/" + TOPIC, "later", QoS.EXACTLY_ONCE);
        publisher.publish(List.of(Samples.of(message.message(), message.qos(), true)));
        publisher.disconnect();
    }

    @Override
    public void storeConnected(Nodes nodes) throws IOException {
        nodes.connect(PUBLISHER).publish("$delayed/10/" + TOPIC, "soon");
    }

    @Override
    public void find(Nodes nodes) throws IOException {
        PacketClient subscriber = nodes.connect(SUBSCRIBER);
        subscriber.expectPayloads("soon");
        subscriber.disconnect();
        nodes.awaitOutput("(?=.*fay).*" + TOPIC + " .*later", "delayed list --payloads");
    }
}
