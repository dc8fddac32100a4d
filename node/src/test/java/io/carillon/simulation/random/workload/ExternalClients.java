package io.carillon.simulation.random.workload;

import io.carillon.mqtt.packet.QoS;
import io.carillon.simulation.random.check.DeliveryCheck;
import io.carillon.simulation.random.client.Client;
import io.carillon.simulation.random.client.Clients;
import io.carillon.simulation.random.client.Session;
import io.carillon.simulation.random.history.Check;
import io.carillon.simulation.random.history.Findings;
import io.carillon.simulation.random.history.Published;
import io.carillon.simulation.random.history.RunContext;
import io.carillon.simulation.world.SimAuthService;
import io.carillon.simulation.world.SimNode;
import java.util.List;
import java.util.stream.Stream;

/**
 * Clients of an authorization service whose outages must neither lose messages nor grant access.
 */
public final class ExternalClients implements Workload {
    private final RunContext run;
    private final SimAuthService service;
    private final List<Client> members;
    private final Client outsider;

    public ExternalClients(RunContext run, Clients clients) {
        this.run = run;
        service = run.cluster.authService;
        SimAuthService.SETTINGS.forEach(run.settings::set);
        run.settings.draw("authSources.sim.aclCache", "off", "2s", "1m");
        run.settings.sometimes("authSources.sim.loginCache", "off");
        run.settings.sometimes("authSources.sim.maxCalls", 1);
        run.settings.sometimes("authSources.sim.loginRecheck", "2s", "off");
        run.settings.sometimes("authSources.sim.maxCacheEntries", 1, 3);
        members = List.of(clients.persistent("external1"), clients.clean("external2"));
        outsider = clients.persistent("external3");
        for (Client client : all()) {
            client.options.user = SimAuthService.USER;
            client.options.mayBeDisconnected = true;
            client.subscribe(
                    Workload.drawFilter(run.plan, client.id),
                    Workload.drawQos(run.plan, client.id));
        }
        service.allows =
                request ->
                        !request.get("clientid").equals(outsider.id)
                                || List.of("fence", "data/will").contains(request.get("topic"));
    }

    private List<Client> all() {
        return Stream.concat(members.stream(), Stream.of(outsider)).toList();
    }

    @Override
    public void start() {
        all().forEach(client -> run.repeat(700, () -> publish(client)));
        run.repeat(
                run.plan.pick("authorization outages", 2_000, 8_000, 30_000),
                () -> {
                    service.health = run.any(List.of(SimAuthService.Health.values()));
                    run.trace.add("FAULT the authorization service is", service.health);
                });
        run.repeat(
                10_000,
                () ->
                        run.nodes.stream()
                                .filter(SimNode::isUp)
                                .forEach(node -> node.core().access().invalidateCaches(null)));
        run.every(
                500, () -> service.health = run.active ? service.health : SimAuthService.Health.UP);
    }

    private void publish(Client client) {
        if (client.canPublish()) {
            Published message =
                    run.newMessage("data/" + run.world.upTo(2), QoS.of(run.world.upTo(3)), 8);
            message.forbidden = client == outsider;
            client.publish(message);
        }
    }

    @Override
    public void check(Findings findings) {
        for (Session session : outsider.sessions) {
            if (!session.inbox.all().isEmpty()) {
                findings.report(
                        Check.AUTHORIZATION,
                        outsider,
                        "got",
                        session.inbox.all().getFirst().message);
            }
        }
        for (Client client : members) {
            DeliveryCheck check =
                    new DeliveryCheck(run, findings, client.id, client.session().inbox);
            check.noDuplicates(client.options.isPersistent());
            check.inOrder(client.session().subscriptions::owe);
            check.noLoss(client.session().subscriptions::owe);
        }
    }
}
