package io.carillon.session;

import io.carillon.mqtt.packet.QoS;
import io.carillon.record.Queued;
import java.util.List;

/** Removes withheld messages without delivering them. */
final class WithheldRemoval {
    private static final int ABANDONED_IDS_MAX = OutboxSender.RESERVATIONS_MAX / 4;

    private WithheldRemoval() {}

    /**
     * Drops the oldest withheld message for a new one of this size; false if that does not help.
     */
    static boolean makeRoom(Outbox queue, int size, Effects effects) {
        return (queue.limits().dropOldest() || !queue.isFullOfReadable(size))
                && removeOldest(queue, Long.MAX_VALUE, QueueExit.NOT_AUTHORIZED, effects);
    }

    /** Removes the oldest one below a position that is not in flight; false if there is none. */
    static boolean removeOldest(Outbox queue, long endSeq, QueueExit exit, Effects effects) {
        WithheldMessages withheld = queue.withheld();
        OutboxSender sender = queue.sender();
        for (long from = 0; withheld != null; ) {
            List<Queued> found = withheld.read(from, endSeq, 1, 1);
            if (found.isEmpty()) {
                break;
            }
            Queued entry = found.getFirst();
            if (!entry.released()
                    && (sender == null
                            || sender.position(withheld.packetId(entry.seq())) != entry.seq())) {
                if (exit == QueueExit.NOT_AUTHORIZED) {
                    effects.dropped(entry, DropListener.Cause.NOT_ALLOWED);
                }
                queue.remove(entry, exit, effects);
                return true;
            }
            from = entry.seq() + 1;
        }
        return false;
    }

    /**
     * A client that may hold a QoS 2 identifier would discard the next message under it, so that
     * one stays reserved.
     */
    static void abandonPacketId(Outbox queue, Queued entry) {
        WithheldMessages withheld = queue.withheld();
        OutboxSender sender = queue.sender();
        if (withheld != null
                && (entry.qos() != QoS.EXACTLY_ONCE
                        || (sender != null && sender.isUnsent(entry.seq()))
                        || withheld.reservations() > ABANDONED_IDS_MAX)) {
            withheld.unreserve(entry.seq());
        }
    }
}
