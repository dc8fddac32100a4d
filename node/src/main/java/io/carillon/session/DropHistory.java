package io.carillon.session;

import io.carillon.mqtt.packet.QoS;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A client's last {@value #SIZE} drops, which explain why a message did not arrive. Created at the
 * first drop, since most clients have none. Not thread-safe.
 */
public final class DropHistory {
    private static final int SIZE = 16;

    private final @Nullable DropRecord[] ring = new @Nullable DropRecord[SIZE];
    private int newest;

    /** Records a drop. One that equals the newest record only increments its count. */
    public DropRecord add(String name, QoS qos, DropRecord.Reason reason, long nowMillis) {
        String topic = DropRecord.shortened(name);
        DropRecord last = ring[newest];
        DropRecord added;
        if (last != null && last.matches(topic, qos, reason)) {
            added = last.again(nowMillis);
        } else {
            added = new DropRecord(topic, qos, reason, 1, nowMillis);
            newest = (newest + 1) % SIZE;
        }
        ring[newest] = added;
        return added;
    }

    /** Returns a client's records, newest first. The history may be null. */
    public static List<DropRecord> newestFirst(@Nullable DropHistory dropHistory) {
        return dropHistory == null ? List.of() : dropHistory.newestFirst();
    }

    private List<DropRecord> newestFirst() {
        List<DropRecord> all = new ArrayList<>();
        for (int i = 0; i < SIZE; i++) {
            DropRecord each = ring[(newest - i + SIZE) % SIZE];
            if (each != null) {
                all.add(each);
            }
        }
        return all;
    }
}
