package io.carillon.bridge;

import static com.hivemq.client.mqtt.datatypes.MqttQos.AT_LEAST_ONCE;

import com.hivemq.client.mqtt.mqtt5.Mqtt5AsyncClient;
import com.hivemq.client.mqtt.mqtt5.Mqtt5Client;
import io.carillon.mqtt.codec.DecoderLimits;
import io.carillon.mqtt.packet.Connack;
import io.carillon.mqtt.packet.Connect;
import io.carillon.mqtt.packet.ConnectProperties;
import io.carillon.mqtt.packet.MqttVersion;
import io.carillon.mqtt.packet.Packet;
import io.carillon.mqtt.packet.Puback;
import io.carillon.mqtt.packet.Publish;
import io.carillon.mqtt.packet.QoS;
import io.carillon.mqtt.packet.SubscriptionOptions.RetainHandling;
import io.carillon.mqtt.packet.UserProperties;
import io.netty.bootstrap.Bootstrap;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollSocketChannel;
import java.time.InstantSource;
import java.util.List;

/**
 * Measures what a client library would cost: {@code own|hivemq PORT REMOTE-PORT} passes on {@code
 * rate/#} of one broker to the other at QoS 1, each message acknowledged when the other one has it,
 * until it is ended. {@link BridgeRate} sends messages through it.
 */
final class ClientRate implements MqttClient.User {
    private static final int WINDOW = 500;

    private final TopicMappings topics =
            new TopicMappings(
                    List.of(
                            new TopicMappings.Passage(
                                    new TopicMap.Rule("rate/#", "", ""), QoS.AT_LEAST_ONCE)));
    private final BridgeDirection direction =
            new BridgeDirection(
                    "rate",
                    new TopicMap(topics.rules(), 99, 99),
                    LoopMark.of("rate"),
                    new DirectionCounts(),
                    InstantSource.system());
    private final MqttClient from = client();
    private final MqttClient to = client();

    public static void main(String[] arguments) throws Exception {
        int port = Integer.parseInt(arguments[1]);
        int remotePort = Integer.parseInt(arguments[2]);
        if (arguments[0].equals("own")) {
            new ClientRate().open(port, remotePort);
        } else {
            withLibrary(port, remotePort);
        }
        Thread.currentThread().join();
    }

    private static void withLibrary(int port, int remotePort) {
        Mqtt5AsyncClient from = library(port);
        Mqtt5AsyncClient to = library(remotePort);
        from.subscribeWith()
                .topicFilter("rate/#")
                .qos(AT_LEAST_ONCE)
                .callback(message -> to.publish(message).thenRun(message::acknowledge))
                .manualAcknowledgement(true)
                .send()
                .join();
    }

    private static Mqtt5AsyncClient library(int port) {
        Mqtt5AsyncClient client =
                Mqtt5Client.builder().serverHost("127.0.0.1").serverPort(port).buildAsync();
        // Told to receive no more than Mosquitto sends at once, it ends the connection soon.
        client.connectWith().restrictions().sendMaximum(WINDOW).applyRestrictions().send().join();
        return client;
    }

    private MqttClient client() {
        DecoderLimits limits = new DecoderLimits(1 << 20, 1 << 20, 99, 99, 99, 99, 99, false);
        return new MqttClient(MqttVersion.V5, limits, InstantSource.system(), this);
    }

    private void open(int port, int remotePort) throws InterruptedException {
        EventLoopGroup loop = new MultiThreadIoEventLoopGroup(1, EpollIoHandler.newFactory());
        Bootstrap bootstrap =
                new Bootstrap()
                        .group(loop)
                        .channel(EpollSocketChannel.class)
                        .option(ChannelOption.TCP_NODELAY, true);
        bootstrap.clone().handler(to).connect("127.0.0.1", remotePort).sync();
        bootstrap.clone().handler(from).connect("127.0.0.1", port).sync();
    }

    @Override
    public void opened(MqttClient client) {
        ConnectProperties properties =
                new ConnectProperties(
                        0, WINDOW, 1 << 20, 0, false, true, null, null, UserProperties.NONE);
        client.connect(
                new Connect(MqttVersion.V5, "", true, 0, null, null, null, properties), false);
    }

    @Override
    public void received(MqttClient client, Packet packet) {
        switch (packet) {
            case Connack connack -> {
                client.accepted(connack.properties());
                if (client == from) {
                    topics.subscribe(from, RetainHandling.NEVER);
                }
            }
            case Publish publish -> direction.publish(publish, from, to);
            case Puback puback -> direction.answer(puback, from);
            default -> {}
        }
    }

    @Override
    public void turnEnded(MqttClient client) {
        from.flush();
        to.flush();
    }

    @Override
    public void tooLarge(MqttClient client, LargePublish packet) {}

    @Override
    public void writabilityChanged(MqttClient client, boolean writable) {}

    @Override
    public void lost(MqttClient client, String cause) {
        System.err.println(cause);
    }
}
