package io.carillon.simulation.random.workload;

import io.carillon.mqtt.packet.QoS;
import io.carillon.simulation.random.check.DeliveryCheck;
import io.carillon.simulation.random.check.QueueModel;
import io.carillon.simulation.random.check.WillCheck;
import io.carillon.simulation.random.client.Client;
import io.carillon.simulation.random.client.Clients;
import io.carillon.simulation.random.history.Findings;
import io.carillon.simulation.random.history.RunContext;

/** Observes the wills that the clients of other workloads publish among their data. */
public final class Wills implements Workload {
    private final RunContext run;
    private final Clients clients;
    private final Client observer;

    public Wills(RunContext run, Clients clients) {
        this.run = run;
        this.clients = clients;
        observer = clients.observer("wills").subscribe("data/will", QoS.EXACTLY_ONCE);
    }

    @Override
    public void check(Findings findings) {
        for (Client client : clients.all()) {
            if (client.options.willTopic.equals("data/will")) {
                new WillCheck(run, findings, observer, client).check();
            }
        }
        DeliveryCheck.subscriber(run, findings, observer, QueueModel.LOSSLESS);
    }
}
