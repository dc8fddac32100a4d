package io.carillon.simulation.random.client;

import static io.carillon.simulation.random.history.Timeline.NEVER;

import io.carillon.metadata.Capability;
import io.carillon.mqtt.packet.Disconnect;
import io.carillon.mqtt.packet.Message;
import io.carillon.mqtt.packet.Packet;
import io.carillon.mqtt.packet.Pingreq;
import io.carillon.mqtt.packet.Puback;
import io.carillon.mqtt.packet.Publish;
import io.carillon.mqtt.packet.QoS;
import io.carillon.mqtt.packet.ReasonCode;
import io.carillon.mqtt.packet.Topic;
import io.carillon.simulation.random.history.Check;
import io.carillon.simulation.random.history.Published;
import io.carillon.simulation.random.history.RunContext;
import io.carillon.simulation.world.ClientCodec;
import io.carillon.simulation.world.SimNode;
import io.carillon.simulation.world.SimSocket;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.Queue;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** One attempt to connect: its socket, and how it went. */
public final class Connection implements SimSocket.Listener {
    /** How a connection ends, as its client sees it. */
    public enum End {
        DISCONNECT,
        DISCONNECT_WITH_WILL,
        CLOSE,
        RESET,
        /** The link drops everything for some seconds before it is reset. */
        SILENCE,
        /** The client connects again and leaves this one open. */
        TAKEOVER,
        TIMEOUT,
        BY_BROKER
    }

    public static final int SILENCE_MILLIS = 6_000;

    public final int number;
    public final SimNode node;
    public final SimSocket socket;
    public final boolean cleanStart;
    public final long openedAt;

    /** Whether the feature level let leaders detect abandoned attempts when it opened. */
    public final boolean probed;

    /** Whether the broker wrote a CONNACK, which the client may have missed. */
    public boolean answered;

    public long acceptedAt = NEVER;
    public long endedAt = NEVER;
    public boolean sessionPresent;
    public @Nullable End end;
    public @Nullable Published will;

    /** The broker's DISCONNECT or negative CONNACK. */
    public @Nullable ReasonCode reason;

    /** Whether its link was ever slow or stalled. */
    public boolean impaired;

    /** Whether a receiver that may be full had yet to accept one of its messages at the end. */
    public boolean wasHeldBack;

    /** When the client's next connection was accepted. */
    long replacedAt = NEVER;

    public long slowestPingMillis;

    final Queue<Long> pingedAt = new ArrayDeque<>();
    long heardAt;
    long busyUntil;
    long busySince;
    final Set<Integer> unacknowledged = new HashSet<>();

    private final RunContext run;
    private final Client client;
    private final ClientCodec codec;

    Connection(RunContext run, Client client, SimNode node, boolean cleanStart) {
        this.run = run;
        this.client = client;
        this.node = node;
        this.cleanStart = cleanStart;
        number = client.connections.size();
        openedAt = run.now();
        probed =
                run.nodes.stream()
                        .filter(SimNode::isUp)
                        .allMatch(
                                each ->
                                        each.core()
                                                .metadata()
                                                .features()
                                                .allows(Capability.CONNECT_PROBES));
        codec = new ClientCodec(client.options.version, run.world.clock());
        codec.allowTopicAliases(client.options.topicAliases);
        socket = node.connect(this);
    }

    public boolean wasAccepted() {
        return acceptedAt != NEVER;
    }

    void send(Packet packet) {
        socket.send(codec.encode(packet));
    }

    void ping() {
        pingedAt.add(run.now());
        send(new Pingreq());
    }

    void pingAnswered() {
        if (pingedAt.poll() instanceof Long at) {
            slowestPingMillis = Math.max(slowestPingMillis, run.now() - at);
        }
    }

    void close(End how) {
        end = how;
        endedAt = run.now();
        switch (how) {
            case DISCONNECT, DISCONNECT_WITH_WILL -> {
                send(
                        new Disconnect(
                                how == End.DISCONNECT
                                        ? ReasonCode.SUCCESS
                                        : ReasonCode.DISCONNECT_WITH_WILL,
                                null));
                socket.close();
            }
            case CLOSE, TIMEOUT, BY_BROKER -> socket.close();
            case RESET -> socket.reset();
            case SILENCE -> {
                socket.blackhole();
                run.world.in(SILENCE_MILLIS, socket::reset);
            }
            case TAKEOVER -> {}
        }
    }

    @Override
    public void received(byte[] bytes) {
        heardAt = run.now();
        codec.decode(
                bytes,
                packet -> {
                    if (end == null) {
                        client.receive(this, packet);
                    } else {
                        checkFenced(packet);
                    }
                });
    }

    /** Its successor was accepted, so the broker must not accept a message on this one. */
    void probeFence() {
        replacedAt = run.now();
        send(
                new Publish(
                        Message.of(Topic.of("fence"), new byte[0]),
                        QoS.AT_LEAST_ONCE,
                        false,
                        false,
                        Outbox.FENCE_PACKET_ID));
    }

    private void checkFenced(Packet packet) {
        Published message =
                packet instanceof Publish publish ? run.identify(publish.message()) : null;
        // QoS 0 needs no lease, so a cut-off node still passes it between its own clients.
        boolean fenced = message != null && (message.qos != QoS.AT_MOST_ONCE || node.isReady());
        if (fenced && message.sentAt > replacedAt
                || packet instanceof Puback ack
                        && ack.packetId() == Outbox.FENCE_PACKET_ID
                        && !ack.reason().isError()) {
            run.findings.report(
                    Check.P2_ONE_CONNECTION,
                    this,
                    "was replaced at",
                    replacedAt,
                    "and got",
                    message == null ? packet : message,
                    "at",
                    run.now());
        }
    }

    @Override
    public void written(byte[] bytes) {
        answered = true;
    }

    @Override
    public void closed() {
        if (end == null) {
            client.disconnect(End.BY_BROKER);
        }
    }

    @Override
    public String toString() {
        return client + "#" + number;
    }
}
