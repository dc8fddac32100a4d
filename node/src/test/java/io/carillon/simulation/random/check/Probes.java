package io.carillon.simulation.random.check;

import io.carillon.mqtt.packet.QoS;
import io.carillon.shard.Shards;
import io.carillon.simulation.random.client.Client;
import io.carillon.simulation.random.client.Clients;
import io.carillon.simulation.random.client.Connection;
import io.carillon.simulation.random.history.Published;
import io.carillon.simulation.random.history.RunContext;
import io.carillon.simulation.world.SimNode;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** A persistent client in each shard, to see whether the cluster serves everyone. */
public final class Probes {
    private final RunContext run;
    private final List<Client> probes = new ArrayList<>();

    public Probes(RunContext run, Clients clients) {
        this.run = run;
        Set<Integer> shards = new HashSet<>();
        for (int i = 0; shards.size() < run.plan.shards(); i++) {
            String id = "probe" + i;
            if (shards.add(Shards.number(id, run.plan.shards()))) {
                Client probe = clients.observer(id).subscribe("probe/" + id, QoS.AT_LEAST_ONCE);
                probe.options.reconnectMillisMax = 200;
                probe.options.keepAliveSeconds = 0;
                probes.add(probe);
            }
        }
    }

    /** The probes that fail to send themselves a message through the healthy nodes in time. */
    public List<String> unserved(List<SimNode> healthy, long millis) {
        Map<Client, Published> sent = new IdentityHashMap<>();
        List<Client> waiting = new ArrayList<>(probes);
        for (Client probe : probes) {
            probe.options.node = () -> run.any(healthy);
            if (probe.connection() != null && !healthy.contains(probe.connection().node)) {
                probe.goOffline(Connection.End.SILENCE, 0);
            }
        }
        run.world.passUntil(
                millis,
                () -> {
                    waiting.removeIf(
                            probe -> {
                                Published message = sent.get(probe);
                                if ((message == null || message.rejectedAt + 200 < run.now())
                                        && probe.canPublish()) {
                                    sent.put(
                                            probe,
                                            probe.publish(
                                                    run.newMessage(
                                                            "probe/" + probe,
                                                            QoS.AT_LEAST_ONCE,
                                                            4)));
                                }
                                return message != null
                                        && message.isAcknowledged()
                                        && probe.session().inbox.has(message);
                            });
                    return waiting.isEmpty();
                });
        probes.forEach(probe -> probe.options.node = null);
        return waiting.stream().map(Client::state).toList();
    }
}
