package io.carillon.simulation.random.client;

import io.carillon.mqtt.packet.MqttVersion;
import io.carillon.simulation.random.history.RunContext;
import io.carillon.simulation.random.plan.Feature;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** All clients of a run. */
public final class Clients {
    private final RunContext run;
    private final List<Client> all = new ArrayList<>();

    private final List<Client> visitors = new ArrayList<>();

    public Clients(RunContext run) {
        this.run = run;
    }

    public Client persistent(String id) {
        Client client = new Client(run, id);
        client.options.hasWill =
                run.plan.has(Feature.WILLS)
                        && run.plan.chance(id + " will", run.plan.pick("wills", 30, 90));
        all.add(client);
        return client;
    }

    public Client clean(String id) {
        Client client = persistent(id);
        client.options.expirySeconds = 0;
        return client;
    }

    public Client either(String id) {
        return run.plan.chance(id + " is clean", 50) ? clean(id) : persistent(id);
    }

    /** A client whose session expires within seconds, and that sometimes makes a clean start. */
    public Client expiring(String id) {
        Client client = persistent(id);
        client.options.version = MqttVersion.V5;
        client.options.expirySeconds = run.plan.between(id + " expiry", 1, 6);
        client.options.losesSessions = true;
        return client;
    }

    /** A persistent client without a will, which only node faults affect. */
    public Client observer(String id) {
        Client client = persistent(id);
        client.options.hasWill = false;
        client.options.undisturbed = true;
        return client;
    }

    /** A clean client that only its workload connects, and that need not be online at the end. */
    public Client visitor(String id) {
        Client client = new Client(run, id);
        client.options.expirySeconds = 0;
        visitors.add(client);
        return client;
    }

    public List<Client> withVisitors() {
        return Stream.concat(all.stream(), visitors.stream()).toList();
    }

    public List<Client> all() {
        return all;
    }

    public Optional<Client> anyVictim() {
        List<Client> victims =
                all.stream()
                        .filter(each -> !each.options.undisturbed && each.isConnected())
                        .toList();
        return victims.isEmpty() ? Optional.empty() : Optional.of(run.any(victims));
    }

    public boolean areServed() {
        return all.stream().allMatch(Client::isServed);
    }

    /** The messages in flight on connections that may have a rejection without a reason code. */
    public long awaitingRetransmission() {
        return all.stream()
                .filter(each -> run.settings.rejectsByClosing(each.options.version))
                // The client may just be reconnecting.
                .flatMap(
                        each ->
                                each.connections.reversed().stream()
                                        .filter(Connection::wasAccepted)
                                        .limit(1))
                .map(each -> each.pendingAt(run.now()).filter(it -> it.message != null).toList())
                .filter(pending -> pending.stream().anyMatch(this::mayBeRejected))
                .mapToLong(List::size)
                .sum();
    }

    private boolean mayBeRejected(Request request) {
        return (request.message != null && run.mayMeetFullQueue(request.message))
                || run.faultPeriods.touch(request.sentAt, request.sentAt + 2_000);
    }

    /** How long transfers on slow links and to slow clients may outlast the faults. */
    public long lagMillis() {
        return all.stream()
                .filter(Client::isConnected)
                .map(Client::connection)
                .mapToLong(each -> each.socket.transitMillis() + each.inbound.busyMillis())
                .max()
                .orElse(0);
    }

    public List<String> waiting() {
        return all.stream().filter(each -> !each.isServed()).limit(3).map(Client::state).toList();
    }
}
