package io.carillon.shard;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.carillon.mqtt.packet.Packet;
import io.carillon.mqtt.packet.Puback;
import io.carillon.mqtt.packet.Pubcomp;
import io.carillon.mqtt.packet.Publish;
import io.carillon.mqtt.packet.Pubrec;
import io.carillon.mqtt.packet.Pubrel;
import io.carillon.mqtt.packet.QoS;
import io.carillon.mqtt.packet.Suback;
import io.carillon.mqtt.packet.Subscription;
import io.carillon.mqtt.packet.Will;
import io.carillon.record.Principal;
import io.carillon.session.SessionCommand;
import io.carillon.session.SessionCommand.Detach;
import io.carillon.session.SessionCommand.Packets;
import io.carillon.session.SubscribeCommand;
import io.carillon.shard.api.AttachRequest;
import io.carillon.shard.api.Attached;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A conforming client that subscribes once, publishes at all QoS levels, acknowledges late, loses
 * its connection and reconnects, sometimes with a clean start. It records what it receives.
 */
final class ModelClient {
    record Delivery(long number, String topic, String publisher, QoS qos) {}

    final String id;
    final List<String> filters;
    final ModelPublisher publisher;
    private final int receiveMaximum;

    // Client-side session state.
    private final Set<Integer> receiving = new HashSet<>();
    final List<Delivery> deliveries = new ArrayList<>();
    boolean subscribed;

    int session;

    /** True while a clean start was requested, but no CONNACK has confirmed it. */
    private boolean cleaning = true;

    // State that spans all sessions.

    /** The wills of the connections that were accepted. */
    final List<Long> wills = new ArrayList<>();

    final List<Delivery> everything = new ArrayList<>();

    // Connection state.
    private @Nullable FakeChannel channel;
    private int read;
    private boolean begun;
    private long will;
    private final List<Packet> unanswered = new ArrayList<>();
    private final Set<Integer> inFlight = new HashSet<>();

    ModelClient(String id, List<String> filters, int receiveMaximum) {
        this.id = id;
        this.filters = filters;
        this.receiveMaximum = receiveMaximum;
        this.publisher = new ModelPublisher(id);
    }

    boolean isConnecting() {
        return channel != null;
    }

    boolean isConnected() {
        return channel != null && begun && channel.isOpen();
    }

    boolean isDone() {
        return publisher.isDone() && unanswered.isEmpty();
    }

    /** Connects with will number {@code newWill}, whose topic is {@code w/1}. */
    void connect(TestNode node, boolean clean, long newWill) {
        if (clean) {
            cleaning = true;
            session++;
            subscribed = false;
            receiving.clear();
            deliveries.clear();
            publisher.forget();
        }
        channel = new FakeChannel();
        channel.whenClosed =
                answer -> node.shards.execute(id, answer.attachment(), new Detach(false, -1));
        will = newWill;
        read = 0;
        begun = false;
        unanswered.clear();
        inFlight.clear();
        Will last =
                new Will(TestNode.message("w/1", id + " " + will), QoS.EXACTLY_ONCE, false, 0, -1);
        node.shards.attach(
                new AttachRequest(
                        id,
                        Principal.ANONYMOUS,
                        cleaning,
                        100_000,
                        receiveMaximum,
                        last,
                        channel,
                        0,
                        null));
    }

    /** Breaks the connection. The broker notices that if {@code heard} is true. */
    void lose(TestNode node, boolean heard) {
        FakeChannel old = channel;
        channel = null;
        if (old == null) {
            return;
        }
        old.gone = true;
        if (heard && old.attached == null) {
            old.whenTooLate =
                    answer -> node.shards.execute(id, answer.attachment(), new Detach(true, -1));
        } else if (heard) {
            node.shards.execute(id, old.attachment(), new Detach(false, -1));
        }
    }

    /** Sends a DISCONNECT that ends the session. */
    void leave(TestNode node) {
        FakeChannel now = channel;
        assertNotNull(now);
        node.shards.execute(id, now.attachment(), new Detach(true, 0));
        channel = null;
    }

    void congest(boolean congested, TestNode node) {
        FakeChannel now = channel;
        if (now != null) {
            now.congested = congested;
            if (!congested && now.attached != null) {
                node.shards.execute(id, now.attachment(), SessionCommand.WRITABLE);
            }
        }
    }

    void publish(TestNode node, long number, String topic, QoS qos, boolean retain) {
        FakeChannel now = channel;
        assertNotNull(now);
        publisher.publish(node, now, number, topic, qos, retain);
    }

    /** Handles the next received packet. Returns false if there is none. */
    boolean readOne(TestNode node) {
        FakeChannel now = channel;
        if (now == null) {
            return false;
        }
        if (now.attached != null && !begun) {
            begun = true;
            begin(node, now, now.attached);
            return true;
        }
        if (!now.isOpen() || read == now.sent.size()) {
            return false;
        }
        take(node, now, now.sent.get(read++));
        return true;
    }

    /** Handles the CONNACK. */
    private void begin(TestNode node, FakeChannel now, Attached attached) {
        if (cleaning) {
            assertFalse(attached.sessionPresent(), "a session though " + id + " started clean");
        } else if (subscribed) {
            assertTrue(attached.sessionPresent(), "the session of " + id + " is lost");
        }
        cleaning = false;
        wills.add(will);
        if (!subscribed) {
            List<SubscribeCommand.Item> items = new ArrayList<>();
            for (String filter : filters) {
                Subscription subscription = TestClient.subscription(filter, QoS.EXACTLY_ONCE);
                items.add(new SubscribeCommand.Granted(subscription));
            }
            node.shards.execute(id, attached.attachment(), new SubscribeCommand(1, items));
        }
        publisher.resend(node, now);
    }

    private void take(TestNode node, FakeChannel now, Packet packet) {
        switch (packet) {
            case Suback suback -> subscribed = true;
            case Publish publish -> receive(publish);
            case Pubrel pubrel -> {
                receiving.remove(pubrel.packetId());
                inFlight.add(pubrel.packetId());
                unanswered.add(new Pubcomp(pubrel.packetId()));
            }
            case Pubrec pubrec -> publisher.pubrec(node, now, pubrec);
            case Pubcomp pubcomp -> publisher.pubcomp(pubcomp);
            default -> throw new AssertionError("unexpected " + packet);
        }
        assertTrue(inFlight.size() <= receiveMaximum, "more in flight than the client takes");
    }

    private void receive(Publish publish) {
        int packetId = publish.packetId();
        if (publish.qos() != QoS.AT_MOST_ONCE) {
            assertTrue(inFlight.add(packetId), "packet identifier in use: " + packetId);
        }
        switch (publish.qos()) {
            case AT_MOST_ONCE -> {}
            case AT_LEAST_ONCE -> unanswered.add(new Puback(packetId));
            case EXACTLY_ONCE -> unanswered.add(new Pubrec(packetId));
        }
        if (publish.qos() == QoS.EXACTLY_ONCE && !receiving.add(packetId)) {
            assertTrue(publish.dup(), "[MQTT-3.3.1-1] sent again without DUP to " + id);
        } else if (!publish.retain()) {
            deliver(publish);
        }
    }

    private void deliver(Publish publish) {
        String[] payload =
                new String(publish.message().payload(), StandardCharsets.UTF_8).split(" ");
        String topic = publish.message().topic().name();
        Delivery delivery =
                new Delivery(Long.parseLong(payload[1]), topic, payload[0], publish.qos());
        if (deliveries.contains(delivery) && !topic.startsWith("s/")) {
            assertEquals(QoS.AT_LEAST_ONCE, publish.qos(), id + " got twice " + delivery);
        }
        deliveries.add(delivery);
        everything.add(delivery);
    }

    /** Sends the oldest pending acknowledgements. */
    void answer(TestNode node, int count) {
        FakeChannel now = channel;
        if (!isConnected() || now == null) {
            return;
        }
        List<Packet> first = unanswered.subList(0, Math.min(count, unanswered.size()));
        if (first.isEmpty()) {
            return;
        }
        for (Packet packet : first) {
            switch (packet) {
                case Puback puback -> inFlight.remove(puback.packetId());
                case Pubcomp pubcomp -> inFlight.remove(pubcomp.packetId());
                default -> {}
            }
        }
        node.shards.execute(id, now.attachment(), new Packets(List.copyOf(first)));
        first.clear();
    }
}
