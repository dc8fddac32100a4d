package io.carillon.simulation.random.workload;

import io.carillon.metadata.FeatureLevel;
import io.carillon.mqtt.packet.QoS;
import io.carillon.simulation.random.client.Client;
import io.carillon.simulation.random.client.Clients;
import io.carillon.simulation.random.history.Published;
import io.carillon.simulation.random.history.RunContext;
import io.carillon.simulation.random.plan.Feature;
import io.carillon.simulation.world.World;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/** Single messages and bursts, at every QoS, some of them large, expiring or delayed. */
public final class Publishers implements Workload {
    private final RunContext run;
    private final List<Client> publishers = new ArrayList<>();

    public Publishers(RunContext run, Clients clients) {
        this.run = run;
        // A larger cluster needs more publishers, so that their messages meet on one link.
        for (int i = run.plan.nodes() == 5 ? 7 : run.plan.between("publishers", 2, 3); i > 0; i--) {
            String id = "pub" + i;
            publishers.add(
                    run.plan.has(Feature.CLEAN_SESSIONS) && run.plan.chance(id + " clean", 30)
                            ? clients.clean(id)
                            : clients.persistent(id));
            publishers.getLast().options.pipelines =
                    run.plan.has(Feature.PIPELINING) && run.plan.chance(id + " pipelines", 50);
        }
        if (run.plan.has(Feature.DELAYED)) {
            run.settings.set("delayed.enabled", true);
            if (run.plan.chance("delayed limit", 30)) {
                run.settings.set("delayed.maxMessagesPerUser", 4);
                run.limitedFilters.add("data/later");
            }
        }
    }

    @Override
    public void start() {
        for (Client publisher : publishers) {
            List<Integer> levels =
                    run.plan.pick(
                            publisher + " QoS",
                            List.of(1),
                            List.of(2),
                            List.of(1, 2),
                            List.of(0, 1, 2),
                            List.of(0, 1, 2));
            if (run.plan.featureLevel() >= FeatureLevel.V7
                    && run.plan.chance(publisher + " publishes first", 50)) {
                publisher.beforeRetransmitting = announcement(publisher);
            }
            Runnable one = () -> publish(publisher, QoS.of(run.any(levels)));
            Runnable burst =
                    () -> {
                        int spacing = run.world.upTo(run.world.chance(50) ? 5 : 25);
                        for (int i = 1 + run.world.upTo(9); i >= 0; i--) {
                            run.world.in((long) i * spacing, one);
                        }
                    };
            run.bursts.add(burst);
            run.repeat(
                    run.plan.pick(publisher + " interval", 300, 1_000, 2_000),
                    () -> (run.world.chance(10) ? burst : one).run());
        }
    }

    /** Publishes on each connect, as applications do in Paho's {@code on_connect}. */
    private Runnable announcement(Client publisher) {
        Deque<Published> sent = new ArrayDeque<>();
        return () -> {
            // The client itself would reorder this topic if it had one to retransmit.
            if (run.active
                    && publisher.canPublish()
                    && (sent.isEmpty() || sent.getLast().isAcknowledged())) {
                sent.add(publisher.publish(run.newMessage("data/hello", QoS.EXACTLY_ONCE, 8)));
            }
        };
    }

    private void publish(Client publisher, QoS qos) {
        if (!publisher.canPublish() || !run.active) {
            return;
        }
        World world = run.world;
        boolean delayed = run.plan.has(Feature.DELAYED) && world.chance(15);
        int bytesMax =
                run.plan.has(Feature.LARGE_PAYLOADS) && world.chance(20)
                        ? (world.chance(10) ? 200_000 : 5_000)
                        : 60;
        Published message =
                run.newMessage(
                        delayed ? "data/later" : "data/" + world.upTo(2),
                        qos,
                        4 + world.upTo(bytesMax));
        message.delaySeconds = delayed ? 1 + world.upTo(6) : 0;
        if (run.plan.has(Feature.MESSAGE_EXPIRY)
                && publisher.options.version.hasProperties()
                && world.chance(40)) {
            message.expirySeconds = world.chance(25) ? 3_600 : 1 + world.upTo(10);
        }
        publisher.publish(message);
    }
}
