package io.carillon.session;

import io.carillon.mqtt.packet.Message;
import io.carillon.mqtt.packet.Publish;
import io.carillon.record.RefusalRow;
import io.carillon.record.ShardRecord.InboundRefused;
import io.carillon.record.ShardRecord.RefusalForgotten;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * The QoS 2 messages of one session that a full queue refused. The client may never learn of the
 * refusal (MQTT 3.x cannot be told), and its retransmission must not reach the other receivers
 * again.
 */
public final class RefusedPublishes {
    /** Beyond this, the oldest is forgotten. Far more than clients have in flight. */
    static final int COUNT_MAX = 4_096;

    /**
     * A client retransmits at the start of a connection [MQTT-4.6.0-1]. So a new message this long
     * after that start, and after the latest refusal, shows that the client is done with the
     * refused ones. Until then, one may be waiting behind a new message or behind the latest.
     */
    static final long SETTLED_MILLIS = 60_000;

    private static final int EXPIRED_PER_CALL = 8;
    private static final int ENTRY_BYTES = 112;

    private final long session;
    private final LinkedHashMap<Integer, RefusalRow> byPacketId = new LinkedHashMap<>(0);

    /** True until a new connection sends its first new message, at {@link #resumedMillis}. */
    private boolean reconnected;

    private long resumedMillis;

    RefusedPublishes(long session) {
        this.session = session;
    }

    public static long fingerprint(Message message) {
        CRC32C topic = new CRC32C();
        topic.update(message.topic().utf8());
        CRC32C payload = new CRC32C();
        payload.update(message.payload());
        return topic.getValue() << 31 ^ payload.getValue();
    }

    void restore(int packetId, RefusalRow row) {
        byPacketId.put(packetId, row);
        reconnected = true;
    }

    void attached() {
        reconnected = true;
    }

    /**
     * The refusal of the message that a packet retransmits; null for a new message.
     *
     * @param resends true if the client resends rejected messages. It then needs no DUP, which
     *     MQTT.js never sets
     */
    @Nullable RefusalRow find(Publish packet, boolean resends) {
        RefusalRow row = byPacketId.get(packet.packetId());
        return row != null
                        && (packet.dup() || (resends && row.lacking()))
                        && row.fingerprint() == fingerprint(packet.message())
                ? row
                : null;
    }

    void add(int packetId, RefusalRow row, Effects effects) {
        effects.append(new InboundRefused(session, packetId, row));
        byPacketId.putLast(packetId, row);
        if (byPacketId.size() > COUNT_MAX) {
            forget(byPacketId.firstEntry().getKey(), effects);
        }
    }

    /** Forgets the refusals that a new message makes obsolete. */
    void superseded(Publish packet, long nowMillis, Effects effects) {
        forget(packet.packetId(), effects);
        if (reconnected) {
            reconnected = false;
            resumedMillis = nowMillis;
        }
        for (int i = 0; i < EXPIRED_PER_CALL && !packet.dup() && !byPacketId.isEmpty(); i++) {
            Map.Entry<Integer, RefusalRow> oldest = byPacketId.firstEntry();
            long latestMillis =
                    Math.max(
                            oldest.getValue().receivedMillis(),
                            byPacketId.lastEntry().getValue().receivedMillis());
            if (nowMillis - Math.max(latestMillis, resumedMillis) < SETTLED_MILLIS) {
                return;
            }
            forget(oldest.getKey(), effects);
        }
    }

    /** Returns whether there was a refusal. */
    boolean forget(int packetId, Effects effects) {
        if (!byPacketId.containsKey(packetId)) {
            return false;
        }
        effects.append(new RefusalForgotten(session, packetId));
        byPacketId.remove(packetId);
        return true;
    }

    long bytes() {
        return (long) ENTRY_BYTES * byPacketId.size();
    }
}
