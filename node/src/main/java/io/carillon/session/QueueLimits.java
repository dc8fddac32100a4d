package io.carillon.session;

import io.carillon.record.Principal;
import java.util.Collections;
import java.util.List;
import java.util.Set;

/**
 * The limits of one client's queue.
 *
 * @param messagesMax queued messages, those in flight included
 * @param bytesMax their bytes
 * @param dropOldest what happens when it is full: true drops the oldest message that wasn't sent
 *     yet, false refuses the new one
 * @param inflightMax the most QoS 1 and 2 messages in flight, whatever a client can take
 * @param fastInflightMax the same for a session whose client acknowledges promptly; not less than
 *     {@code inflightMax}
 * @param classes replace these limits for some users; the first match applies
 */
public record QueueLimits(
        long messagesMax,
        long bytesMax,
        boolean dropOldest,
        int inflightMax,
        int fastInflightMax,
        List<ClientClass> classes,
        Overflow overflow) {
    /**
     * What the configuration says about a full queue.
     *
     * @param dropConfigured the operator has chosen a drop policy
     * @param borrows the limits are only a share, beyond which a stored queue uses the disk budget,
     *     and a clean session spare heap
     * @param slow a stored queue is protected: it slows and rejects publishers, and never drops
     */
    public record Overflow(boolean dropConfigured, boolean borrows, boolean slow) {
        public static final Overflow DROP = new Overflow(true, false, false);
    }

    /** The limits of some users and groups. */
    public record ClientClass(Set<String> users, Set<String> groups, QueueLimits limits) {
        boolean contains(Principal client) {
            return (client.userName() != null && users.contains(client.userName()))
                    || !Collections.disjoint(groups, client.groups());
        }
    }

    /** With fixed limits and a drop policy. */
    public QueueLimits(
            long messagesMax,
            long bytesMax,
            boolean dropOldest,
            int inflightMax,
            int fastInflightMax,
            List<ClientClass> classes) {
        this(
                messagesMax,
                bytesMax,
                dropOldest,
                inflightMax,
                fastInflightMax,
                classes,
                Overflow.DROP);
    }

    /** The same for all clients. */
    public QueueLimits(
            long messagesMax,
            long bytesMax,
            boolean dropOldest,
            int inflightMax,
            int fastInflightMax) {
        this(messagesMax, bytesMax, dropOldest, inflightMax, fastInflightMax, List.of());
    }

    /** With a window that does not grow. */
    public QueueLimits(long messagesMax, long bytesMax, boolean dropOldest, int inflightMax) {
        this(messagesMax, bytesMax, dropOldest, inflightMax, inflightMax);
    }

    public QueueLimits with(Overflow other) {
        return new QueueLimits(
                messagesMax,
                bytesMax,
                dropOldest && !other.slow(),
                inflightMax,
                fastInflightMax,
                classes,
                other);
    }

    public boolean hasProtectedClass() {
        return classes.stream().anyMatch(each -> each.limits().overflow().slow());
    }

    /** The limits that apply to a client. */
    public QueueLimits of(Principal client) {
        for (ClientClass each : classes) {
            if (each.contains(client)) {
                return each.limits();
            }
        }
        return this;
    }
}
