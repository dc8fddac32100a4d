package io.carillon.simulation.matrix;

import io.carillon.mqtt.packet.Will;
import java.util.ArrayList;
import java.util.List;

/** Devices whose lost connections cause a will or a presence event each. */
final class DisconnectSource implements Source {
    private final Fixture fixture;
    private final List<ScriptedClient> devices = new ArrayList<>();

    DisconnectSource(Fixture fixture) {
        this.fixture = fixture;
    }

    @Override
    public void prepare(Destination destination) {
        Entry entry = fixture.cell.entry();
        fixture.awaitIdle(fixture.bystanders);
        fixture.presence = entry == Entry.PRESENCE;
        for (int i = 0; i < MESSAGES; i++) {
            ScriptedClient device = fixture.client(Fixture.PUBLISHER + "-device" + i, fixture.home);
            device.persistent = i % 2 == 0;
            if (entry == Entry.WILL) {
                device.will =
                        new Will(
                                fixture.message("data/" + i),
                                entry.qos,
                                fixture.cell.retains(),
                                0,
                                -1);
            }
            devices.add(device);
        }
        fixture.awaitIdle(devices);
        fixture.presence = false;
        destination.discardBacklog();
        fixture.await(
                "the events of the connects are published",
                () -> fixture.gauge(metrics -> metrics.outboxMessages.get()) == 0);
        destination.subscribe();
        fixture.subscribeBystanders();
    }

    @Override
    public Outgoing emit(int number) {
        devices.get(number).goOffline();
        return Outgoing.owed();
    }
}
