package io.carillon.incident;

import io.carillon.mqtt.packet.Packet;
import io.carillon.mqtt.packet.Puback;
import io.carillon.mqtt.packet.Publish;
import io.carillon.mqtt.packet.QoS;
import io.carillon.mqtt.packet.Suback;
import io.carillon.mqtt.packet.Subscribe;
import io.carillon.mqtt.packet.SubscriptionOptions;
import java.nio.ByteBuffer;
import java.util.List;

/** Consumes the messages of some devices as fast as they come. */
final class Backend extends Link {
    private final int number;
    private final List<Device> devices;
    boolean subscribed;

    Backend(int number, List<Device> devices) {
        super("backend-" + number, number);
        this.number = number;
        this.devices = devices;
    }

    @Override
    void accepted(boolean sessionPresent) {
        if (!subscribed || !sessionPresent) {
            write(
                    Subscribe.of(
                            1, "dev/" + number + "/#", SubscriptionOptions.of(QoS.AT_LEAST_ONCE)));
        }
    }

    @Override
    void received(Packet packet) {
        subscribed |= packet instanceof Suback;
        if (packet instanceof Publish publish) {
            ByteBuffer payload = ByteBuffer.wrap(publish.message().payload());
            devices.get(payload.getInt()).arrived(payload.getInt(), payload.getLong());
            write(new Puback(publish.packetId()));
        }
    }
}
