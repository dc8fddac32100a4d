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
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Asks one node for all retained messages, and records them. */
public final class RetainedProbe implements BrokerConnection.Listener {
    /** The read is complete once all topics have arrived and nothing more comes for this long. */
    private static final int QUIET_MILLIS = 1_000;

    private static final int LOOK_EVERY_MILLIS = 500;
    private static final int PATIENCE_SECONDS = 240;

    private final LoadContext context;
    private final int node;
    private final long missingMillisMax;
    private final Map<String, Integer> seen = new LinkedHashMap<>();
    private final CompletableFuture<Void> done = new CompletableFuture<>();
    private long heardNanos;

    private RetainedProbe(
            LoadContext context, int node, List<ClientPlan> plans, long missingMillisMax) {
        this.context = context;
        this.node = node;
        this.missingMillisMax = missingMillisMax;
        plans.stream()
                .filter(ClientPlan::retain)
                .flatMap(plan -> plan.topics().stream())
                .forEach(topic -> seen.put(topic, -1));
    }

    /**
     * Queries all nodes.
     *
     * @param missingMillisMax how long to wait while some messages are missing, since a busy
     *     machine delays them
     * @return false if a node did not respond
     */
    public static boolean queryAllNodes(
            LoadContext context, List<ClientPlan> plans, long missingMillisMax)
            throws InterruptedException {
        List<RetainedProbe> witnesses =
                context.brokers().present().stream()
                        .map(node -> new RetainedProbe(context, node, plans, missingMillisMax))
                        .toList();
        for (RetainedProbe each : witnesses) {
            context.loop().execute(() -> context.open(each, each.node, MqttVersion.V5));
        }
        boolean heard = true;
        for (RetainedProbe each : witnesses) {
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
        String id = context.run() + "-witness-" + node;
        connection.send(
                new Connect(
                        MqttVersion.V5,
                        id,
                        true,
                        0,
                        null,
                        context.security().userName(id),
                        context.security().password(id),
                        ConnectProperties.DEFAULT));
    }

    @Override
    public void received(BrokerConnection connection, Packet packet) {
        switch (packet) {
            case Connack _ -> {
                SubscriptionOptions options = SubscriptionOptions.of(QoS.AT_MOST_ONCE);
                String all = Topics.retainedAll(context.run());
                connection.send(Subscribe.of(1, all, options));
            }
            case Suback _ -> {
                heardNanos = context.nanos();
                awaitQuiet(connection);
            }
            case Publish publish -> {
                heardNanos = context.nanos();
                Payload payload = Payload.of(publish.message().payload(), context.run());
                if (payload != null) {
                    seen.put(publish.message().topic().name(), payload.number());
                }
            }
            default -> {}
        }
    }

    private void awaitQuiet(BrokerConnection connection) {
        long quietMillis = seen.containsValue(-1) ? missingMillisMax : QUIET_MILLIS;
        if (context.nanos() - heardNanos > TimeUnit.MILLISECONDS.toNanos(quietMillis)) {
            recordSeen(connection);
        } else {
            context.schedule(LOOK_EVERY_MILLIS, () -> awaitQuiet(connection));
        }
    }

    private void recordSeen(BrokerConnection connection) {
        seen.forEach(
                (topic, message) ->
                        context.record(
                                new Event.RetainedSeen(context.nanos(), node, topic, message)));
        connection.send(new Disconnect(ReasonCode.SUCCESS, null));
        done.complete(null);
    }

    @Override
    public void closed(BrokerConnection connection) {
        done.completeExceptionally(new IllegalStateException("it was closed"));
    }
}
