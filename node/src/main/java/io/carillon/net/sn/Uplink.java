package io.carillon.net.sn;

import io.carillon.loop.OnEventLoop;
import io.carillon.mqtt.packet.Connack;
import io.carillon.mqtt.packet.Connect;
import io.carillon.mqtt.packet.ConnectProperties;
import io.carillon.mqtt.packet.Disconnect;
import io.carillon.mqtt.packet.MqttVersion;
import io.carillon.mqtt.packet.Packet;
import io.carillon.mqtt.packet.Publish;
import io.carillon.mqtt.packet.QoS;
import io.carillon.mqtt.packet.ReasonCode;
import io.carillon.mqtt.packet.UserProperties;
import io.carillon.net.connection.PacketSizeLimit;
import io.carillon.net.listen.channel.ContinuedChannel;
import io.netty.buffer.ByteBuf;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A client's way to the broker: a link, and another one whenever its will is to change or to wait
 * longer, as the broker learns that with a connection only. The session is the same.
 */
@OnEventLoop
final class Uplink implements Link.Owner {
    /** QoS 1 and 2 messages that the broker hands over before the first is acknowledged. */
    static final int WINDOW = 8;

    /** How long a will waits: a client may lose its connection without being lost. */
    private static final int WILL_DELAY_SECONDS = 5;

    /** How long a session lives that is to end with its connection, if it has a will to keep. */
    private static final int SESSION_SECONDS_LEAST = 60;

    private final SnGateway gateway;
    private final SnClient client;
    private @Nullable Link link;

    /** The one before, until the broker has taken its place. */
    private @Nullable Link former;

    private Consumer<Connack> connected = _ -> {};
    private @Nullable LastWill will;
    private int willDelaySeconds = WILL_DELAY_SECONDS;
    private boolean durable;

    Uplink(SnGateway gateway, SnClient client) {
        this.gateway = gateway;
        this.client = client;
    }

    // Links.

    /** Asks the broker to let the client in; {@code then} hears the answer, if there is one. */
    void open(@Nullable LastWill first, Consumer<Connack> then) {
        will = first;
        durable = client.keepsSession() || first != null;
        open(gateway.newLink(client.peer(), this), !client.keepsSession(), then);
    }

    private void open(Link next, boolean cleanStart, Consumer<Connack> then) {
        connected = then;
        link = next;
        next.open();
        long expiry = client.keepsSession() ? ConnectProperties.NEVER_EXPIRES : 0;
        if (!client.keepsSession() && durable) {
            expiry = Math.max(SESSION_SECONDS_LEAST, willDelaySeconds);
        }
        next.send(
                new Connect(
                        MqttVersion.V5,
                        client.clientId(),
                        cleanStart,
                        0,
                        will == null ? null : will.withDelay(willDelaySeconds),
                        null,
                        null,
                        new ConnectProperties(
                                expiry,
                                WINDOW,
                                PacketSizeLimit.of(next, gateway.settings().messageBytesMax()),
                                0,
                                false,
                                false,
                                null,
                                null,
                                UserProperties.NONE)));
    }

    /**
     * Goes on by another link, which knows the present will. The broker closes the former one when
     * it has the other: so no message comes while there is none.
     */
    private void relink(Consumer<Connack> then) {
        client.relinked();
        close(former);
        former = link;
        Link next = gateway.newLink(client.peer(), this);
        ContinuedChannel.mark(next);
        open(next, false, then);
    }

    /** Without its session the client has to begin anew. */
    private void endIfRefused(Connack answer) {
        if (answer.reason().isError() || !answer.sessionPresent()) {
            client.closedByBroker();
        }
    }

    private static void close(@Nullable Link last) {
        if (last != null) {
            var _ = last.close();
        }
    }

    // The will.

    @Nullable LastWill will() {
        return will;
    }

    /** False if the session ends with its link: then the will cannot change. */
    boolean isDurable() {
        return durable;
    }

    /** Changes the will, or keeps it if the broker refuses the other one. */
    void change(@Nullable LastWill next, Consumer<ReasonCode> answer) {
        LastWill former = will;
        will = next;
        relink(
                connack -> {
                    answer.accept(connack.reason());
                    if (connack.reason().isError()) {
                        will = former;
                        relink(this::endIfRefused);
                    } else {
                        endIfRefused(connack);
                    }
                });
    }

    /** Nobody is to think that the client is lost while it may sleep, whatever this node does. */
    void sleeps(int seconds) {
        willWaits(seconds);
    }

    /** The client is back for good. */
    void wakes() {
        willWaits(WILL_DELAY_SECONDS);
    }

    private void willWaits(int seconds) {
        if (will != null && willDelaySeconds != seconds) {
            willDelaySeconds = seconds;
            relink(this::endIfRefused);
        }
    }

    // The end.

    /** The client leaves: its will does not go out. The broker closes the link. */
    void leave() {
        Link last = link;
        link = null;
        if (last != null) {
            int expiry = !client.keepsSession() && durable ? 0 : -1;
            last.send(new Disconnect(ReasonCode.SUCCESS, expiry, null, UserProperties.NONE, null));
        }
    }

    /** The client is lost: {@code then} may end this, and its will goes out soon. */
    void lost(Runnable then) {
        if (will == null || willDelaySeconds == WILL_DELAY_SECONDS) {
            then.run();
        } else {
            // It would wait for as long again as the client was allowed to sleep.
            willDelaySeconds = 0;
            relink(_ -> then.run());
        }
    }

    void close() {
        Link last = link;
        link = null;
        close(last);
        close(former);
    }

    // Packets.

    /** Hands the broker a packet; it is lost while there is no link. */
    void send(Packet packet) {
        if (link != null) {
            link.send(packet);
        }
    }

    /** False while the broker is to be spared what the client publishes. */
    boolean takesFromClient() {
        return link != null && link.takesMore();
    }

    /** The client takes more again. */
    void goOn() {
        if (link != null) {
            link.goOn();
        }
    }

    @Override
    public boolean takesMore() {
        return client.takesMore();
    }

    @Override
    public void fromBroker(Link from, ByteBuf packets) {
        Codec codec = gateway.codec();
        for (Packet each = codec.next(packets); each != null; each = codec.next(packets)) {
            if (!from.equals(link) && !isLost(each)) {
                continue; // it comes again by the other one
            }
            if (each instanceof Connack answer) {
                connected.accept(answer);
            } else {
                client.fromBroker(each);
            }
        }
    }

    /** Whether it would be, if it were not taken from a link that another one follows. */
    private static boolean isLost(Packet packet) {
        return packet instanceof Publish message && message.qos() == QoS.AT_MOST_ONCE;
    }

    @Override
    public void closed(Link closed) {
        if (closed.equals(link)) {
            link = null;
            client.closedByBroker();
        } else if (closed.equals(former)) {
            former = null;
        }
    }
}
