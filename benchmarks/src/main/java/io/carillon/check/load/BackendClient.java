package io.carillon.check.load;

import io.carillon.mqtt.packet.Connect;
import io.carillon.mqtt.packet.ConnectProperties;
import io.carillon.mqtt.packet.MqttVersion;
import io.carillon.mqtt.packet.Packet;
import io.carillon.mqtt.packet.Pingreq;
import io.carillon.mqtt.packet.Puback;
import io.carillon.mqtt.packet.Publish;
import io.carillon.mqtt.packet.QoS;
import io.carillon.mqtt.packet.Suback;
import io.carillon.mqtt.packet.Subscribe;
import io.carillon.mqtt.packet.SubscriptionOptions;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A client with one QoS 1 subscription, whose traffic is not part of the history. Runs on the
 * load's event loop.
 */
final class BackendClient implements BrokerConnection.Listener {
    private static final int KEEP_ALIVE_SECONDS = 10;
    private static final long SILENT_NANOS_MAX = TimeUnit.SECONDS.toNanos(10);
    private static final long EXPIRY_SECONDS = 86_400;

    private final LoadContext context;
    private final String id;
    private final boolean persistent;
    private final String filter;
    private final Consumer<byte[]> payloads;
    private @Nullable BrokerConnection current;
    private boolean subscribed;

    BackendClient(
            LoadContext context,
            String id,
            boolean persistent,
            String filter,
            Consumer<byte[]> payloads) {
        this.context = context;
        this.id = id;
        this.persistent = persistent;
        this.filter = filter;
        this.payloads = payloads;
    }

    String id() {
        return id;
    }

    boolean isSubscribed() {
        return subscribed;
    }

    /** Connects to a random node, unless it is connected. */
    void connect() {
        if (current == null) {
            current =
                    context.open(
                            this,
                            context.brokers().pickRandom(ThreadLocalRandom.current()),
                            MqttVersion.V5);
        }
    }

    /** Closes the connection without DISCONNECT. */
    void drop() {
        BrokerConnection former = current;
        current = null;
        subscribed = false;
        if (former != null) {
            former.close();
        }
    }

    @Override
    public void opened(BrokerConnection connection) {
        connection.send(
                new Connect(
                        MqttVersion.V5,
                        id,
                        !persistent,
                        KEEP_ALIVE_SECONDS,
                        null,
                        null,
                        null,
                        ConnectProperties.expiringAfter(persistent ? EXPIRY_SECONDS : 0)));
        connection.send(Subscribe.of(1, filter, SubscriptionOptions.of(QoS.AT_LEAST_ONCE)));
        ping(connection);
    }

    private void ping(BrokerConnection connection) {
        if (!connection.equals(current)
                || System.nanoTime() - connection.heardNanos() > SILENT_NANOS_MAX) {
            connection.close();
        } else {
            connection.send(new Pingreq());
            context.schedule(1_000, () -> ping(connection));
        }
    }

    @Override
    public void received(BrokerConnection connection, Packet packet) {
        if (!connection.equals(current)) {
            return;
        }
        if (packet instanceof Suback suback) {
            subscribed = !suback.reasons().getFirst().isError();
        } else if (packet instanceof Publish publish) {
            payloads.accept(publish.message().payload());
            connection.send(new Puback(publish.packetId()));
        }
    }

    @Override
    public void closed(BrokerConnection connection) {
        if (connection.equals(current)) {
            drop();
        }
    }
}
