package io.carillon.incident;

import io.carillon.mqtt.packet.Packet;
import io.carillon.mqtt.packet.Puback;
import io.carillon.mqtt.packet.Publish;
import io.carillon.mqtt.packet.QoS;
import io.carillon.mqtt.packet.Suback;
import io.carillon.mqtt.packet.Subscribe;
import io.carillon.mqtt.packet.SubscriptionOptions;
import java.util.function.Consumer;

/** Consumes the messages of some devices as fast as they come. */
final class Backend extends Link {
    private final String filter;
    private final Consumer<byte[]> consumer;
    boolean subscribed;

    Backend(Clients clients, int number, Consumer<byte[]> consumer) {
        super(clients.login(), "backend-" + number, number);
        this.filter = clients.filter().apply(number);
        this.consumer = consumer;
    }

    @Override
    void accepted(boolean sessionPresent) {
        if (!subscribed || !sessionPresent) {
            write(Subscribe.of(1, filter, SubscriptionOptions.of(QoS.AT_LEAST_ONCE)));
        }
    }

    @Override
    void received(Packet packet) {
        subscribed |= packet instanceof Suback;
        if (packet instanceof Publish publish) {
            consumer.accept(publish.message().payload());
            write(new Puback(publish.packetId()));
        }
    }
}
