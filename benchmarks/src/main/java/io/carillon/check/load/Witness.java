package io.carillon.check.load;

import io.carillon.check.history.Event;
import io.carillon.mqtt.packet.Connack;
import io.carillon.mqtt.packet.Connect;
import io.carillon.mqtt.packet.ConnectProperties;
import io.carillon.mqtt.packet.Disconnect;
import io.carillon.mqtt.packet.MqttVersion;
import io.carillon.mqtt.packet.Packet;
import io.carillon.mqtt.packet.Publish;
import io.carillon.mqtt.packet.QoS;
import io.carillon.mqtt.packet.ReasonCode;
import io.carillon.mqtt.packet.Suback;
import io.carillon.mqtt.packet.Subscribe;
import io.carillon.mqtt.packet.SubscriptionOptions;
import io.carillon.mqtt.packet.UserProperties;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Asks one node for all retained messages, and records them. */
public final class Witness implements BrokerConnection.Owner {
    /** All topics have told theirs, and so long nothing more has come: then that was all. */
    private static final int QUIET_MILLIS = 1_000;

    private static final int LOOK_EVERY_MILLIS = 500;
    private static final int PATIENCE_SECONDS = 240;

    private final Stage stage;
    private final int node;
    private final long missingMillisMax;
    private final Map<String, Integer> seen = new LinkedHashMap<>();
    private final CompletableFuture<Void> done = new CompletableFuture<>();
    private long heardNanos;

    private Witness(Stage stage, int node, List<Plan> plans, long missingMillisMax) {
        this.stage = stage;
        this.node = node;
        this.missingMillisMax = missingMillisMax;
        plans.stream()
                .filter(Plan::retain)
                .flatMap(plan -> plan.topics().stream())
                .forEach(topic -> seen.put(topic, -1));
    }

    /**
     * Asks all nodes.
     *
     * @param missingMillisMax how long nothing may come while some are missing: a machine may be so
     *     busy that they come late
     * @return false if one did not answer
     */
    public static boolean all(Stage stage, List<Plan> plans, long missingMillisMax)
            throws InterruptedException {
        List<Witness> witnesses =
                stage.brokers().present().stream()
                        .map(node -> new Witness(stage, node, plans, missingMillisMax))
                        .toList();
        for (Witness each : witnesses) {
            stage.loop().execute(() -> stage.open(each, each.node, MqttVersion.V5));
        }
        boolean heard = true;
        for (Witness each : witnesses) {
            try {
                each.done.get(PATIENCE_SECONDS, TimeUnit.SECONDS);
            } catch (ExecutionException | TimeoutException e) {
                heard = false;
            }
        }
        return heard;
    }

    @Override
    public void opened(BrokerConnection connection) {
        String id = stage.run() + "-witness-" + node;
        connection.send(
                new Connect(
                        MqttVersion.V5, id, true, 0, null, null, null, ConnectProperties.DEFAULT));
    }

    @Override
    public void received(BrokerConnection connection, Packet packet) {
        switch (packet) {
            case Connack _ -> {
                SubscriptionOptions options = SubscriptionOptions.of(QoS.AT_MOST_ONCE);
                String all = Topics.retainedAll(stage.run());
                connection.send(
                        new Subscribe(
                                1,
                                List.of(new Subscribe.Request(all, options)),
                                0,
                                UserProperties.NONE));
            }
            case Suback _ -> {
                heardNanos = stage.nanos();
                awaitQuiet(connection);
            }
            case Publish publish -> {
                heardNanos = stage.nanos();
                Payload payload = Payload.of(publish.message().payload(), stage.run());
                if (payload != null) {
                    seen.put(publish.message().topic().name(), payload.number());
                }
            }
            default -> {}
        }
    }

    private void awaitQuiet(BrokerConnection connection) {
        long quietMillis = seen.containsValue(-1) ? missingMillisMax : QUIET_MILLIS;
        if (stage.nanos() - heardNanos > TimeUnit.MILLISECONDS.toNanos(quietMillis)) {
            tell(connection);
        } else {
            stage.in(LOOK_EVERY_MILLIS, () -> awaitQuiet(connection));
        }
    }

    private void tell(BrokerConnection connection) {
        seen.forEach(
                (topic, message) ->
                        stage.record(new Event.RetainedSeen(stage.nanos(), node, topic, message)));
        connection.send(new Disconnect(ReasonCode.SUCCESS, null));
        done.complete(null);
    }

    @Override
    public void closed(BrokerConnection connection) {
        done.completeExceptionally(new IllegalStateException("it was closed"));
    }
}
