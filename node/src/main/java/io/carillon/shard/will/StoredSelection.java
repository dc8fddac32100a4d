package io.carillon.shard.will;

import io.carillon.mqtt.packet.Topic;
import io.carillon.mqtt.packet.TopicFilter;
import io.carillon.record.InboundRow;
import io.carillon.record.Rows;
import io.carillon.record.SelectedMember;
import io.carillon.record.ShardRecord;
import io.carillon.record.ShardRecord.InboundReceived;
import io.carillon.shard.api.SharedSelection;
import io.carillon.shard.state.ShardContext;
import io.carillon.shard.store.Keys;
import io.carillon.shard.store.Spaces;
import java.util.List;
import java.util.function.Supplier;

/**
 * Stores the member that gets a QoS 2 message left by an ended session: its will, or what others
 * are to get of its queue. Stored among what it received, which it does no more, and goes with it.
 * What was stored before has to be readable. On the shard's loop.
 */
public record StoredSelection(ShardContext shard) {
    private static final int KEYS = 65_536;
    private static final long WILL = 1;

    /** Tells these numbers from those of messages that the session received. */
    private static final long LEFT = 1L << 62;

    /** Deletes the row of a will, and the selection that it may have. */
    static ShardRecord willRemoved(long session) {
        byte[] key = Keys.packetId(session, key(WILL));
        return new ShardRecord.SessionRemoved(
                session, List.of(new ShardRecord.RowChange(Spaces.INBOUND, key, null)));
    }

    SharedSelection ofWill(long session, Topic topic) {
        return of(session, WILL, () -> shard.publisher().get().choose(topic));
    }

    /** For a message to a shared subscription. */
    public SharedSelection of(long session, long number, TopicFilter sharedFilter) {
        return of(session, number, () -> shard.publisher().get().choose(sharedFilter));
    }

    /** What was chosen before, or is now: then a record of it is appended. */
    private SharedSelection of(long session, long number, Supplier<SharedSelection> chooses) {
        List<SelectedMember> before = stored(session, number);
        if (!before.isEmpty()) {
            return SharedSelection.again(before);
        }
        SharedSelection selection = chooses.get();
        if (!selection.isEmpty()) {
            InboundRow row = new InboundRow(LEFT | number, selection.picks());
            shard.journal().append(new InboundReceived(session, key(number), row));
        }
        return selection;
    }

    private List<SelectedMember> stored(long session, long number) {
        byte[] value = shard.store().get(Spaces.INBOUND, Keys.packetId(session, key(number)));
        if (value == null) {
            return List.of();
        }
        InboundRow row = Rows.decodeInbound(value);
        return row.number() == (LEFT | number) ? row.picks() : List.of();
    }

    /** Not 0, which is taken. */
    private static int key(long number) {
        return 1 + (int) (number % (KEYS - 1));
    }
}
