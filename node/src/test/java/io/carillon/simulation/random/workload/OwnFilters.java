package io.carillon.simulation.random.workload;

import io.carillon.mqtt.packet.QoS;
import io.carillon.shard.Shards;
import io.carillon.simulation.random.check.DeliveryCheck;
import io.carillon.simulation.random.check.QueueModel;
import io.carillon.simulation.random.client.Client;
import io.carillon.simulation.random.client.Clients;
import io.carillon.simulation.random.history.Findings;
import io.carillon.simulation.random.history.RareState;
import io.carillon.simulation.random.history.RunContext;
import io.carillon.simulation.random.plan.Plan;
import io.carillon.simulation.world.SimNode;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Devices whose filters contain their client ID, and enough idle ones to start route templates. */
public final class OwnFilters implements Workload {
    private static final int IDLE_DEVICES = 16;

    private final RunContext run;
    private final Client commander;
    private final List<Client> devices = new ArrayList<>();
    private final List<Client> watchers = new ArrayList<>();
    private final List<Client> late = new ArrayList<>();

    public OwnFilters(RunContext run, Clients clients) {
        this.run = run;
        Plan plan = run.plan;
        commander =
                plan.chance("clean operator", 50)
                        ? clients.clean("operator")
                        : clients.persistent("operator");
        List<Boolean> kinds =
                plan.pick("clean devices", List.of(true), List.of(false), List.of(true, false));
        kinds.forEach(clean -> addIdle(clients, clean));
        // These IDs are levels of the other workloads' topics.
        for (String id : List.of("0", "1", "later", "unit")) {
            Client device =
                    kinds.get(devices.size() % kinds.size())
                            ? clients.clean(id)
                            : clients.persistent(id);
            subscribe(device);
            device.onSubscribed = () -> command(device.id);
            devices.add(device);
        }
        watchers.add(
                clients.clean("watcher")
                        .subscribe(
                                plan.pick("watched", "to/unit/cmd", "to/+/cmd"), QoS.EXACTLY_ONCE));
    }

    private void addIdle(Clients clients, boolean clean) {
        for (int i = 0, count = 0; count < IDLE_DEVICES; i++) {
            String id = (clean ? "idleClean" : "idle") + i;
            if (Shards.number(id, run.plan.shards()) != 0) {
                continue;
            }
            Client idle = clients.observer(id);
            idle.options.keepAliveSeconds = 60;
            if (clean) {
                idle.options.expirySeconds = 0;
                idle.options.node =
                        () ->
                                run.nodes.stream()
                                        .filter(SimNode::isReady)
                                        .findFirst()
                                        .orElseGet(run::anyReadyNode);
            }
            if (count++ < 6 && run.plan.chance("late templates", 40)) {
                late.add(idle);
            } else {
                subscribe(idle);
            }
        }
    }

    private void subscribe(Client device) {
        device.subscribe("to/" + device + "/cmd", Workload.drawQos(run.plan, device.id))
                .subscribe("data/" + device + "/#", QoS.EXACTLY_ONCE);
    }

    @Override
    public void start() {
        run.world.in(run.world.upTo(500 * run.plan.seconds()), () -> late.forEach(this::subscribe));
        Runnable burst =
                () -> {
                    for (int i = run.world.upTo(4); i >= 0; i--) {
                        command(run.world.chance(10) ? "nobody" : run.any(devices).id);
                    }
                };
        run.repeat(500, burst);
        run.bursts.add(burst);
        run.repeat(
                1_500,
                () -> {
                    Client client = run.any(run.world.chance(40) ? watchers : devices);
                    client.want(run.any(client.filters), run.world.chance(60));
                });
    }

    private void command(String id) {
        if (run.active && commander.canPublish()) {
            commander.publish(run.newMessage("to/" + id + "/cmd", QoS.of(run.world.upTo(3)), 8));
        }
    }

    @Override
    public void check(Findings findings) {
        Stream.concat(devices.stream(), watchers.stream())
                .forEach(
                        each -> DeliveryCheck.subscriber(run, findings, each, QueueModel.LOSSLESS));
        if (run.nodes.stream()
                .anyMatch(node -> node.isUp() && !node.core().trie().templates().isEmpty())) {
            findings.reach(RareState.ROUTE_TEMPLATE);
        }
    }
}
