package io.carillon.net.publish;

import io.carillon.loop.OnEventLoop;
import io.carillon.mqtt.packet.QoS;
import io.carillon.mqtt.packet.ReasonCode;
import io.carillon.net.connection.ClientConnection;
import io.carillon.net.loop.Timeouts;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.SequencedSet;
import java.util.concurrent.TimeUnit;

/**
 * The temporarily rejected messages of a client that gets no reason code for them. They stay
 * unacknowledged, and the connection is closed after a delay, so that the client retransmits them.
 * Closing at once would repeat the will and the messages in flight as fast as the client
 * reconnects.
 *
 * <p>Meanwhile the connection works as usual, except that later messages with the same topic and
 * QoS are rejected too: an acknowledged one would be followed by an older retransmission.
 */
@OnEventLoop
final class RejectedMessages extends Timeouts.Entry {
    /** Well within the minute for which a session keeps a rejected QoS 2 message's number. */
    private static final long PERIOD_MILLIS_MAX = 30_000;

    private final ClientConnection connection;
    private final int countMax;
    private final String cause;
    private final Map<Integer, Line> lines = new HashMap<>();
    private final Map<Line, SequencedSet<Integer>> packetIds = new HashMap<>();
    private boolean overflowed;

    /** Messages that MQTT keeps in order. */
    private record Line(String topic, QoS qos) {}

    /** Starts the delay, at the first rejection. */
    RejectedMessages(ClientConnection connection, int countMax, long delayMillis, String cause) {
        this.connection = connection;
        this.countMax = countMax;
        this.cause = cause;
        connection.deliveryLoop().timeouts().set(this, TimeUnit.MILLISECONDS.toNanos(delayMillis));
    }

    /**
     * A connection lasts at least one period, which limits the rate of reconnects. An older one
     * waits half a period, so that a brief condition is over when its client retransmits.
     */
    static long delayMillis(long publishTimeoutMillis, long connectedMillis) {
        long period = Math.min(publishTimeoutMillis, PERIOD_MILLIS_MAX);
        return period - Math.clamp(connectedMillis, 0, period / 2);
    }

    void add(int packetId, QoS qos, String topic) {
        Line line = new Line(topic, qos);
        if (lines.putIfAbsent(packetId, line) == null) {
            packetIds.computeIfAbsent(line, _ -> new LinkedHashSet<>()).add(packetId);
        }
    }

    /** The message has been acknowledged after all. */
    void remove(int packetId) {
        Line line = lines.remove(packetId);
        if (line != null) {
            packetIds.computeIfPresent(
                    line, (_, ids) -> ids.remove(packetId) && ids.isEmpty() ? null : ids);
        }
    }

    boolean contains(int packetId) {
        return lines.containsKey(packetId);
    }

    /** Whether an earlier message with that QoS and topic awaits its retransmission. */
    boolean precede(int packetId, QoS qos, String topic) {
        SequencedSet<Integer> ids = packetIds.get(new Line(topic, qos));
        return ids != null && ids.getFirst() != packetId;
    }

    /**
     * Whether a new message can be tracked. Once one cannot, all later ones are ignored too, and
     * the client retransmits them on its next connection.
     */
    boolean admitsAnother() {
        overflowed |= lines.size() >= countMax;
        return !overflowed;
    }

    boolean isEmpty() {
        return lines.isEmpty() && !overflowed;
    }

    void closeConnection() {
        connection.close(
                ReasonCode.IMPLEMENTATION_SPECIFIC_ERROR,
                "a message could not be stored: " + cause);
    }

    @Override
    protected void timedOut() {
        closeConnection();
    }

    void stop() {
        connection.deliveryLoop().timeouts().clear(this);
    }
}
