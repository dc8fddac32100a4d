package io.carillon.net.sn;

import io.carillon.loop.OnEventLoop;
import io.carillon.mqtt.packet.Packet;
import io.carillon.mqtt.packet.Puback;
import io.carillon.mqtt.packet.Pubcomp;
import io.carillon.mqtt.packet.Publish;
import io.carillon.mqtt.packet.Pubrec;
import io.carillon.mqtt.packet.Pubrel;
import io.carillon.mqtt.packet.QoS;
import io.carillon.mqtt.packet.ReasonCode;
import io.carillon.mqtt.packet.Topic;
import io.carillon.net.loop.Timeouts;
import io.carillon.net.sn.codec.ReturnCode;
import io.carillon.net.sn.codec.SnPacket;
import io.carillon.net.sn.codec.SnTopic;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Sends the broker's messages to a client, one after the other: a packet that wants an answer is
 * sent again until it comes, 6.13, and the next one waits. The broker gives no more QoS 1 and 2
 * messages than a window. Of QoS 0 it gives no more while these take too many bytes, and to a
 * client that sleeps all: then the oldest go.
 */
@OnEventLoop
final class Deliveries extends Timeouts.Entry {
    /** How often a client is told the id of one message's topic. */
    private static final int REGISTRATIONS_MAX = 3;

    private final SnClient client;

    /** PUBLISH and PUBREL. */
    private final Deque<Packet> waiting = new ArrayDeque<>(2);

    /** Of QoS 0 messages among these. */
    private int heldBytes;

    /** What is being sent, and the packet that the client has to answer for it; or null. */
    private @Nullable Packet current;

    private @Nullable SnPacket sent;
    private int resent;
    private int registrations;

    /** A QoS 2 message that the client has, and the broker has yet to release; or 0. */
    private int unreleased;

    private boolean paused;
    private int answers;

    Deliveries(SnClient client) {
        this.client = client;
    }

    // From the broker.

    void add(Publish packet) {
        if (packet.qos() == QoS.AT_MOST_ONCE) {
            waiting.add(packet);
            heldBytes += packet.message().bytes();
            if (!client.isActive()) {
                dropOldest();
            }
        } else if (packet.packetId() == unreleased) {
            client.toBroker(new Pubrec(unreleased)); // another link did not hear it
        } else if (!isCurrent(packet.packetId())) {
            waiting.add(packet);
        }
        next();
    }

    void add(Pubrel packet) {
        if (packet.packetId() == unreleased) {
            unreleased = 0;
            waiting.addFirst(packet);
        } else if (!isCurrent(packet.packetId())) {
            waiting.add(packet);
        }
        next();
    }

    private boolean isCurrent(int packetId) {
        return switch (current) {
            case Publish publish -> publish.packetId() == packetId;
            case Pubrel pubrel -> pubrel.packetId() == packetId;
            case null, default -> false;
        };
    }

    private void dropOldest() {
        Iterator<Packet> each = waiting.iterator();
        while (heldBytes > client.settings().heldBytesMax() && each.hasNext()) {
            if (isOpen(each.next())) {
                each.remove();
                client.counts().dropped().increment();
            }
        }
    }

    /** True for a QoS 0 message, which then no longer counts as held. */
    private boolean isOpen(@Nullable Packet packet) {
        if (packet instanceof Publish publish && publish.qos() == QoS.AT_MOST_ONCE) {
            heldBytes -= publish.message().bytes();
            return true;
        }
        return false;
    }

    /** The client has another link: that brings again what this one's session has not heard of. */
    void relinked() {
        waiting.removeIf(
                each -> !(each instanceof Publish publish) || publish.qos().acknowledged());
    }

    // To the client.

    /** The client sleeps: nothing is sent. */
    void pause() {
        paused = true;
        client.timeouts().clear(this);
    }

    /** The client listens. */
    void resume() {
        paused = false;
        answers = 0;
        if (sent == null) {
            next();
        } else {
            resent = 0;
            sendAgain(sent);
        }
    }

    /** True while QoS 0 messages for the client take as many bytes as they may. */
    boolean isFull() {
        return heldBytes >= client.settings().heldBytesMax();
    }

    /** True if the client has all that is here for it. */
    boolean isIdle() {
        return sent == null && current == null && unreleased == 0 && waiting.isEmpty();
    }

    /** How many packets the client has answered since it listens. */
    int answers() {
        return answers;
    }

    private void next() {
        while (!paused && sent == null && unreleased == 0) {
            if (current == null) {
                current = waiting.poll();
                registrations = 0;
                var _ = isOpen(current);
            }
            switch (current) {
                case Publish publish -> send(publish);
                case Pubrel pubrel -> sendAndWait(new SnPacket.Pubrel(pubrel.packetId()));
                case null, default -> {
                    client.nothingWaits();
                    return;
                }
            }
        }
    }

    private void send(Publish packet) {
        Topic topic = packet.message().topic();
        SnTopic reference = client.topics().reference(topic);
        if (reference == null) {
            tellTopic(topic.name());
            return;
        }
        SnPacket.Publish message =
                new SnPacket.Publish(
                        packet.dup(),
                        packet.qos().level(),
                        packet.retain(),
                        reference,
                        packet.packetId(),
                        packet.message().payload());
        if (packet.qos().acknowledged()) {
            sendAndWait(message);
        } else {
            client.send(message);
            current = null;
        }
    }

    /** The client gets the topic's id before the message, 6.10. */
    private void tellTopic(String topic) {
        int id = client.topics().register(topic);
        if (id == 0 || registrations++ == REGISTRATIONS_MAX) {
            giveUp();
        } else {
            // REGACK comes with both numbers: one says it all.
            sendAndWait(new SnPacket.Register(id, id, topic));
        }
    }

    private void sendAndWait(SnPacket packet) {
        sent = packet;
        resent = 0;
        client.send(packet);
        waitForAnswer();
    }

    private void waitForAnswer() {
        client.timeouts().set(this, TimeUnit.MILLISECONDS.toNanos(client.settings().retryMillis()));
    }

    @Override
    protected void timedOut() {
        SnPacket packet = sent;
        if (packet == null) {
            return;
        }
        if (resent++ == client.settings().retriesMax()) {
            client.doesNotAnswer();
        } else {
            sendAgain(packet);
        }
    }

    private void sendAgain(SnPacket packet) {
        client.counts().resent().increment();
        client.send(packet instanceof SnPacket.Publish publish ? publish.withDup(true) : packet);
        waitForAnswer();
    }

    // The client answers.

    void answered(SnPacket.Regack packet) {
        if (sent instanceof SnPacket.Register told && told.topicId() == packet.topicId()) {
            switch (packet.code()) {
                case ACCEPTED -> client.learns(packet.topicId());
                case CONGESTION -> {} // it is told again
                case INVALID_TOPIC_ID, NOT_SUPPORTED -> {
                    // It does not want what has this topic, 6.10.
                    giveUp();
                    answered();
                }
            }
        }
    }

    /** The client knows an id by now: it need not be told it any more. */
    void known(int topicId) {
        if (sent instanceof SnPacket.Register told && told.topicId() == topicId) {
            answered();
        }
    }

    void answered(SnPacket.Puback packet) {
        if (packet.code() == ReturnCode.INVALID_TOPIC_ID) {
            client.topics().known(packet.topicId(), false);
        }
        if (!(sent instanceof SnPacket.Publish message) || message.msgId() != packet.msgId()) {
            return;
        }
        boolean forgotten =
                packet.code() == ReturnCode.INVALID_TOPIC_ID
                        && message.topic() instanceof SnTopic.Registered;
        if (packet.code() == ReturnCode.CONGESTION) {
            return; // it is sent again
        }
        if (packet.code() == ReturnCode.NOT_SUPPORTED && (resent > 0 || message.dup())) {
            sendAndWait(message.withDup(false)); // perhaps it only knows no DUP, as RIOT's emcute
            return;
        }
        if (packet.code() == ReturnCode.ACCEPTED) {
            client.toBroker(new Puback(packet.msgId()));
            current = null;
        } else if (!forgotten) {
            giveUp();
        }
        answered();
    }

    void answered(SnPacket.Pubrec packet) {
        int msgId = packet.msgId();
        if (sent instanceof SnPacket.Publish message && message.msgId() == msgId) {
            unreleased = msgId;
            current = null;
            client.toBroker(new Pubrec(msgId));
            answered();
        } else if (unreleased != msgId) {
            // PUBREL was lost, or the exchange is long over.
            client.send(new SnPacket.Pubrel(msgId));
        }
    }

    void answered(SnPacket.Pubcomp packet) {
        if (sent instanceof SnPacket.Pubrel release && release.msgId() == packet.msgId()) {
            client.toBroker(new Pubcomp(packet.msgId()));
            current = null;
            answered();
        }
    }

    private void answered() {
        sent = null;
        answers++;
        client.timeouts().clear(this);
        next();
    }

    /** The client does not get the current message; the broker is done with it. */
    private void giveUp() {
        if (current instanceof Publish publish) {
            client.counts().dropped().increment();
            switch (publish.qos()) {
                case AT_MOST_ONCE -> {}
                case AT_LEAST_ONCE ->
                        client.toBroker(
                                new Puback(publish.packetId(), ReasonCode.UNSPECIFIED_ERROR));
                case EXACTLY_ONCE ->
                        client.toBroker(
                                new Pubrec(publish.packetId(), ReasonCode.UNSPECIFIED_ERROR));
            }
        }
        current = null;
    }

    /** The client is gone. */
    void end() {
        paused = true;
        client.timeouts().clear(this);
        waiting.clear();
    }
}
