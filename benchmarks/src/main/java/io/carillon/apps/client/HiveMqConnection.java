package io.carillon.apps.client;

import com.hivemq.client.mqtt.MqttGlobalPublishFilter;
import com.hivemq.client.mqtt.datatypes.MqttQos;
import com.hivemq.client.mqtt.lifecycle.MqttClientDisconnectedContext;
import com.hivemq.client.mqtt.mqtt5.Mqtt5AsyncClient;
import com.hivemq.client.mqtt.mqtt5.Mqtt5Client;
import com.hivemq.client.mqtt.mqtt5.lifecycle.Mqtt5ClientConnectedContext;
import com.hivemq.client.mqtt.mqtt5.lifecycle.Mqtt5ClientDisconnectedContext;
import com.hivemq.client.mqtt.mqtt5.message.connect.Mqtt5Connect;
import com.hivemq.client.mqtt.mqtt5.message.connect.Mqtt5ConnectBuilder;
import com.hivemq.client.mqtt.mqtt5.message.disconnect.Mqtt5DisconnectReasonCode;
import com.hivemq.client.mqtt.mqtt5.message.publish.Mqtt5Publish;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;

/** The HiveMQ MQTT Client. It sends manual acknowledgements in the order of arrival. */
final class HiveMqConnection implements Connection {
    private static final int SESSION_EXPIRY_SECONDS = 600;

    private final Settings settings;
    private final Listener listener;
    private final Mqtt5AsyncClient client;

    HiveMqConnection(Settings settings, Listener listener) {
        this.settings = settings;
        this.listener = listener;
        client =
                Mqtt5Client.builder()
                        .identifier(settings.clientId())
                        .serverAddress(settings.addresses().get())
                        .addConnectedListener(
                                context ->
                                        listener.connected(
                                                ((Mqtt5ClientConnectedContext) context)
                                                        .getConnAck()
                                                        .isSessionPresent()))
                        .addDisconnectedListener(this::disconnected)
                        .buildAsync();
    }

    @Override
    public void connect() {
        client.publishes(MqttGlobalPublishFilter.ALL, this::received, settings.manualAcks());
        var _ = client.connect(connectPacket());
    }

    private Mqtt5Connect connectPacket() {
        Mqtt5ConnectBuilder packet = Mqtt5Connect.builder();
        if (settings.persistent()) {
            packet = packet.cleanStart(false).sessionExpiryInterval(SESSION_EXPIRY_SECONDS);
        }
        Message will = settings.will();
        if (will != null) {
            packet =
                    packet.willPublish(
                            encode(will)
                                    .asWill()
                                    .extendAsWill()
                                    .delayInterval(settings.willDelaySeconds())
                                    .build());
        }
        return packet.build();
    }

    private void disconnected(MqttClientDisconnectedContext context) {
        ((Mqtt5ClientDisconnectedContext) context)
                .getReconnector()
                .reconnect(listener.disconnected(context.getCause()))
                .delay(RECONNECT_DELAY.toMillis(), TimeUnit.MILLISECONDS)
                .connect(connectPacket())
                .transportConfig()
                .serverAddress(settings.addresses().get())
                .applyTransportConfig();
    }

    private void received(Mqtt5Publish packet) {
        listener.received(
                Message.decode(
                        packet.getTopic().toString(),
                        packet.getPayloadAsBytes(),
                        packet.getQos().getCode(),
                        packet.isRetain()),
                packet::acknowledge);
    }

    @Override
    public CompletableFuture<?> publish(Message message) {
        return client.publish(encode(message))
                .thenAccept(
                        result ->
                                result.getError()
                                        .ifPresent(
                                                error -> {
                                                    throw new CompletionException(error);
                                                }));
    }

    @Override
    public CompletableFuture<?> subscribe(String filter, int qos) {
        return client.subscribeWith().topicFilter(filter).qos(qos(qos)).send();
    }

    @Override
    public CompletableFuture<?> unsubscribe(String filter) {
        return client.unsubscribeWith().topicFilter(filter).send();
    }

    @Override
    public CompletableFuture<?> close(boolean publishWill) {
        return client.disconnectWith()
                .reasonCode(
                        publishWill
                                ? Mqtt5DisconnectReasonCode.DISCONNECT_WITH_WILL_MESSAGE
                                : Mqtt5DisconnectReasonCode.NORMAL_DISCONNECTION)
                .send();
    }

    private static Mqtt5Publish encode(Message message) {
        return Mqtt5Publish.builder()
                .topic(message.topic())
                .payload(message.payload())
                .qos(qos(message.qos()))
                .retain(message.retain())
                .build();
    }

    private static MqttQos qos(int code) {
        return Objects.requireNonNull(MqttQos.fromCode(code));
    }
}
