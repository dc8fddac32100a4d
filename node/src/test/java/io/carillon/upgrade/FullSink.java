package io.carillon.upgrade;

import io.carillon.mqtt.packet.MqttVersion;
import io.carillon.mqtt.packet.Pubcomp;
import io.carillon.mqtt.packet.Publish;
import io.carillon.mqtt.packet.Pubrec;
import io.carillon.mqtt.packet.Pubrel;
import io.carillon.mqtt.packet.QoS;
import io.carillon.testing.Release;
import java.io.IOException;
import java.util.List;

/**
 * A QoS 2 message that a full sink rejected, and a due delayed message that waits for that sink. An
 * ordinary subscriber and a member of a shared group already have both.
 */
final class FullSink implements Part {
    private static final String NAME = "full";
    private static final String TOPIC = "managed/sink/" + NAME;
    private static final Login BYSTANDER = Login.durable("bystander");
    private static final Login MEMBER = Login.durable("shared-bystander");
    private static final Login PUBLISHER = Login.durable("rejected").by(MqttVersion.V3_1_1);

    @Override
    public Release since() {
        return Release.THIRD;
    }

    @Override
    public void store(Nodes nodes) throws IOException {
        ManagedSink.create(nodes, NAME, 1);
        PacketClient bystander = nodes.connect(BYSTANDER);
        bystander.subscribe(TOPIC);
        bystander.disconnect();
        if (nodes.storedSince(Release.FOURTH)) {
            PacketClient member = nodes.connect(MEMBER);
            member.subscribe("$share/bystanders/" + TOPIC);
            member.disconnect();
        }
        nodes.publish(TOPIC, "queued");
        PacketClient publisher = nodes.connect(PUBLISHER);
        publisher.send(rejected(false));
        nodes.awaitOutput("rejected", "queue list --payloads " + BYSTANDER.clientId());
        publisher.close();
    }

    @Override
    public void storeConnected(Nodes nodes) throws IOException {
        PacketClient publisher = nodes.connect(Login.ofOneConnection("timer"));
        publisher.publish(
                List.of(Samples.plain("$delayed/1/" + TOPIC, "delayed", QoS.EXACTLY_ONCE)));
        publisher.disconnect();
        nodes.awaitOutput("delayed", "queue list --payloads " + BYSTANDER.clientId());
    }

    @Override
    public void find(Nodes nodes) throws IOException {
        ManagedSink.resume(nodes, NAME);
        ManagedSink.expect(nodes, NAME, "queued", "delayed");
        nodes.command("sink update --set queue.maxMessages=100 " + NAME);
        PacketClient publisher = nodes.connect(PUBLISHER);
        publisher.send(rejected(true));
        publisher.send(new Pubrel(publisher.expect(Pubrec.class).packetId()));
        publisher.expect(Pubcomp.class);
        publisher.publish(TOPIC, "last");
        publisher.disconnect();

        ManagedSink.expect(nodes, NAME, "queued", "delayed", "rejected", "last");
        PacketClient bystander = nodes.connect(BYSTANDER);
        bystander.expectPayloads("queued", "rejected", "delayed", "last");
        bystander.disconnect();
        if (nodes.storedSince(Release.FOURTH)) {
            PacketClient member = nodes.connect(MEMBER);
            member.expectPayloads("queued", "rejected", "delayed", "last");
            member.disconnect();
        }
    }

    private static Publish rejected(boolean dup) {
        Publish message = Samples.plain(TOPIC, "rejected", QoS.EXACTLY_ONCE);
        return new Publish(message.message(), message.qos(), false, dup, 1);
    }
}
