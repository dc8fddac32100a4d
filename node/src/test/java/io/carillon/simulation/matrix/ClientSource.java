package io.carillon.simulation.matrix;

import io.carillon.admission.PublishEntry;
import io.carillon.mqtt.codec.ForwardedProperties;
import io.carillon.mqtt.packet.Message;
import io.carillon.mqtt.packet.MessageProperties;
import io.carillon.mqtt.packet.UserProperties;
import io.carillon.net.publish.BridgeProperty;
import io.carillon.shard.api.QueueKind;
import java.util.List;

/**
 * An MQTT publisher: a client, a Sparkplug edge node, or a stand-in for the local end of a bridge.
 */
final class ClientSource implements Source {
    private final Fixture fixture;
    private final Entry entry;
    private final ScriptedClient client;
    private final MessageProperties properties;

    ClientSource(Fixture fixture) {
        this.fixture = fixture;
        entry = fixture.cell.entry();
        boolean bridge = entry.admitted == PublishEntry.BRIDGE;
        client =
                bridge
                        ? fixture.client(QueueKind.BRIDGE.clientId("inbound"), fixture.home)
                        : fixture.publisher();
        client.version = entry.version;
        client.persistent = entry != Entry.MQTT5_CLEAN_QOS2;
        UserProperties mark =
                new UserProperties(List.of(new UserProperties.Pair(BridgeProperty.NAME, "a")));
        properties =
                bridge
                        ? new ForwardedProperties(false, null, null, null, mark).encode()
                        : MessageProperties.NONE;
    }

    @Override
    public void prepare(Destination destination) {
        destination.subscribe();
        fixture.subscribeBystanders();
        fixture.awaitIdle(List.of(client));
    }

    @Override
    public Outgoing emit(int number) {
        Message plain =
                Fixture.message(
                        (entry == Entry.SPARKPLUG ? "spBv1.0/g/NBIRTH/" : "data/") + number);
        return client.publish(
                new Message(plain.topic(), plain.payload(), properties, Message.NEVER),
                entry.qos,
                fixture.cell.retains());
    }
}
