package io.carillon.session;

import io.carillon.mqtt.packet.QoS;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The last {@value #SIZE} decisions against a client, for those who ask why something did not
 * arrive. Made by the first one: most clients never have any. For one thread.
 */
public final class DropHistory {
    private static final int SIZE = 16;

    private final @Nullable DropRecord[] ring = new @Nullable DropRecord[SIZE];
    private int newest;

    /** Adds one; it is counted with the newest if it only repeats that. */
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

    /** Those that are remembered of a client, newest first. */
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
