package io.carillon.session;

import io.carillon.mqtt.packet.Packet;
import io.carillon.mqtt.packet.ReasonCode;
import io.carillon.record.Queued;
import io.carillon.record.ShardRecord;

/**
 * The effects of a session's event. The one that is called decides when: a packet that promises
 * something can only leave through {@link #sendAfterCommit}.
 */
public interface Effects {
    /** Appends a record to the shard's log. */
    void append(ShardRecord record);

    /** A message leaves the session's queue. */
    void left(long session, long seq, QueueExit exit);

    /** Records for {@code explain} that the client won't get a message; {@link #left} follows. */
    void dropped(Queued queued, DropListener.Cause cause);

    /** The subscriber has the message of an entry (PUBREC): its identifier is still needed. */
    void released(long session, long seq);

    /** Sends a packet now: it promises nothing that a crash could break. */
    void send(Packet packet);

    /** Sends a packet once every record appended so far is durable. */
    void sendAfterCommit(Packet packet);

    /** Ends the connection: the client broke the protocol. */
    void violation(ReasonCode reason, String cause);

    /** True while the connection can't take more packets. */
    boolean congested();

    /** True if the client never had the permission for this entry, or lost it too long ago. */
    default boolean isForfeited(Queued queued) {
        return false;
    }

    /** Whether an entry must stay queued, because its client may never have had the permission. */
    default boolean isUnverified(Queued queued) {
        return false;
    }

    /** Such an entry is set aside, perhaps as the first of this pass. */
    default void withheld(Queued queued, boolean first) {}
}
