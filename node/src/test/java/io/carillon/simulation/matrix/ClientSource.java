package io.carillon.simulation.matrix;

import io.carillon.admission.PublishEntry;
import io.carillon.mqtt.packet.Message;
import io.carillon.shard.api.QueueKind;
import java.util.List;

/** An MQTT publisher: a client, a Sparkplug edge node, or the remote broker of a bridge. */
final class ClientSource implements Source {
    private final Fixture fixture;
    private final Entry entry;
    final ScriptedClient client;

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
        client.relayed = bridge;
    }

    @Override
    public void prepare(Destination destination) {
        destination.subscribe();
        fixture.subscribeBystanders();
        fixture.awaitIdle(List.of(client));
    }

    @Override
    public Outgoing emit(int number) {
        Message message =
                fixture.message(
                        (entry == Entry.SPARKPLUG ? "spBv1.0/g/NBIRTH/" : "data/") + number);
        return client.publish(message, entry.qos, fixture.cell.retains());
    }
}
