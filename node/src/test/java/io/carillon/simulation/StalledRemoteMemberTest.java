package io.carillon.simulation;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.carillon.mqtt.packet.QoS;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A publisher's node skips the stalled members of other nodes. */
class StalledRemoteMemberTest {
    @Test
    void aHealthyMemberGetsNearlyEverything() {
        Simulation simulation = new Simulation(1, Simulation.NODES);
        simulation.set("mqtt.shared.maxBacklog", "4");
        simulation.found();
        List<SimClient> members =
                IntStream.range(0, 3)
                        .mapToObj(
                                i ->
                                        simulation.connect(
                                                simulation.nodes().get(i),
                                                "m" + i,
                                                i == 1,
                                                "$share/g/t"))
                        .toList();
        members.subList(1, 3).forEach(member -> member.acknowledges = false);
        SimClient publisher = simulation.connect(simulation.nodes().getFirst(), "p", false);
        simulation.await(
                "clients subscribe",
                10_000,
                () -> publisher.isIn() && members.stream().allMatch(SimClient::isSubscribed));
        for (int i = 0; i < 200; i++) {
            publisher.publish("t", QoS.AT_LEAST_ONCE, PublishHistory.Kind.PASS);
            simulation.pass(10);
        }
        int received = members.getFirst().book.got.size();
        assertTrue(received > 120, "a third would be 67, and it got " + received);
    }
}
