package io.carillon.simulation.matrix;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.carillon.mqtt.packet.QoS;
import io.carillon.shard.DeadLetterQueues;
import io.carillon.shard.Shards;
import io.carillon.shard.api.QueueKind;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Subscribers with a session each. For a bridge, a client stands in for its local end. */
final class SessionDestination implements Destination {
    private final Fixture fixture;
    private final Receiver receiver;
    private final int sessions;
    private final List<ScriptedClient> clients = new ArrayList<>();

    SessionDestination(Fixture fixture, int sessions) {
        this.fixture = fixture;
        this.receiver = fixture.cell.receiver();
        this.sessions = sessions;
    }

    @Override
    public void subscribe() {
        String group = receiver.isShared() ? "$share/" + CellSettings.NAME + "/" : "";
        for (int i = 0; i < sessions; i++) {
            String id =
                    receiver == Receiver.BRIDGE
                            ? QueueKind.BRIDGE.clientId(CellSettings.NAME)
                            : fixture.id(Fixture.RECEIVER, fixture.shard);
            ScriptedClient client = fixture.client(id, fixture.subscriberNode);
            client.persistent = !receiver.isClean();
            client.receiveMaximum = 2;
            client.stalled = true;
            client.subscribe(Fixture.PERMITTED + "+");
            client.subscribe(group + fixture.cell.entry().filter());
            clients.add(client);
        }
        fixture.awaitIdle(clients);
        if (receiver.isEvicted()) {
            clients.forEach(ScriptedClient::goOffline);
            if (fixture.cell.entry() != Entry.RETAINED_REPLAY) { // a replay may defer eviction
                fixture.await(
                        "the sessions are evicted",
                        () -> fixture.gauge(metrics -> metrics.sessionsEvicted.get()) >= sessions);
            }
        }
    }

    @Override
    public void goOffline() {
        if (!receiver.isClean()) {
            clients.forEach(ScriptedClient::goOffline);
            fixture.run(300);
        }
    }

    @Override
    public void readWhileDenied() {
        String topic = Fixture.PERMITTED + "behind-the-backlog";
        fixture.publisher().publish(fixture.message(topic), QoS.AT_LEAST_ONCE, false);
        drain();
        fixture.await(
                "a permitted message passes the denied backlog",
                () -> received().stream().allMatch(each -> each.copiesOf(topic) > 0));
        goOffline();
    }

    @Override
    public void drain() {
        for (ScriptedClient client : clients) {
            client.stalled = false;
            client.goOnline();
        }
    }

    @Override
    public void reject(int count) {
        goOffline();
        assertEquals(
                count,
                fixture.call(
                                fixture.shard,
                                leader ->
                                        new DeadLetterQueues(leader)
                                                .skip(clients.getFirst().id, count))
                        .count());
        clients.getFirst().received.clear();
    }

    @Override
    public CompletableFuture<?> replayDeadLetters(Shards leader) {
        return new DeadLetterQueues(leader).replay(clients.getFirst().id, 0, Long.MAX_VALUE, false);
    }

    @Override
    public List<Received> received() {
        return clients.stream().map(client -> client.received).toList();
    }
}
