package io.carillon.simulation.matrix;

import io.carillon.mqtt.packet.QoS;
import java.util.List;

/** A member of a shared group that leaves with a backlog. */
final class HandoverSource implements Source {
    private final Fixture fixture;
    private final ScriptedClient member;

    HandoverSource(Fixture fixture) {
        this.fixture = fixture;
        member = fixture.client(fixture.id("member", fixture.homeShard), fixture.home);
        member.persistent = fixture.cell.entry() != Entry.HANDOVER_FROM_CLEAN;
        member.stalled = true;
    }

    @Override
    public void prepare(Destination destination) {
        member.subscribe("$share/" + CellSettings.NAME + "/data/+");
        fixture.subscribeBystanders();
        fixture.awaitIdle(List.of(member));
        if (fixture.cell.entry().qos == QoS.EXACTLY_ONCE) {
            member.goOffline(); // a QoS 2 message that was sent must not move
            fixture.run(300);
        }
        fixture.store("data/", 0, MESSAGES, false);
        destination.subscribe();
    }

    @Override
    public Outgoing emit(int number) {
        if (number == 0) {
            member.goOffline();
            switch (fixture.cell.entry()) {
                case HANDOVER_ON_DELETE ->
                        fixture.call(
                                CellSettings.shardOf(member.id),
                                shards ->
                                        shards.adminCommit(
                                                member.id,
                                                leader -> leader.delete(member.id, "scaled down")));
                case HANDOVER_ON_CLEAN_START -> {
                    member.persistent = false;
                    member.goOnline();
                }
                case HANDOVER_ON_TIMEOUT ->
                        fixture.runUntil(
                                2 * CellSettings.OFFLINE_TIMEOUT_MILLIS,
                                () -> fixture.gauge(metrics -> metrics.sharedReassigned.sum()) > 0);
                default -> {}
            }
        }
        return Outgoing.owed();
    }
}
