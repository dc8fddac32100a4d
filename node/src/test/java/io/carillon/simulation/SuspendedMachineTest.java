package io.carillon.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.carillon.mqtt.packet.Publish;
import io.carillon.mqtt.packet.QoS;
import io.carillon.simulation.random.client.Client;
import io.carillon.simulation.random.history.RunContext;
import io.carillon.simulation.random.plan.Plan;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class SuspendedMachineTest {
    @Test
    void missedStatisticsAreNotPublishedInABurst() {
        RunContext run =
                new RunContext(Plan.of(1, new Plan.Size(1, 1)).with(List.of(), List.of()), false);
        run.addNode().start();
        Client monitor =
                new Client(run, "monitor").subscribe("$SYS/broker/uptime", QoS.AT_MOST_ONCE);
        monitor.options.keepAliveSeconds = 0;
        monitor.goOnline();
        run.world.pass(3_000);
        List<Publish> updates = new ArrayList<>();
        monitor.onMessage = updates::add;

        run.world.skip(Duration.ofHours(1));
        run.world.pass(3_000);

        assertEquals(1, updates.size());
    }
}
