package io.carillon.embedded;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.eclipse.paho.client.mqttv3.MqttClient;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(CarillonExtension.class)
class ExampleIT {
    @Test
    void aLateSubscriberGetsTheRetainedMessage(Carillon broker) throws Exception {
        MqttClient client = new MqttClient(broker.uri(), "example", null);
        client.connect();
        client.publish("door", "open".getBytes(), 1, true);

        CompletableFuture<String> door = new CompletableFuture<>();
        client.subscribe("door", (_, message) -> door.complete(message.toString()));

        assertEquals("open", door.get(10, TimeUnit.SECONDS));
        client.disconnect();
    }
}
