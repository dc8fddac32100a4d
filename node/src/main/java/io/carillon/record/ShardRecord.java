package io.carillon.record;

import io.carillon.mqtt.packet.Message;
import io.carillon.mqtt.packet.Topic;
import io.carillon.storage.Batch;
import io.carillon.storage.Space;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** One durable state change of a shard. Immutable. */
public sealed interface ShardRecord {

    /**
     * The session row is as given from now on.
     *
     * @param opened true if the session is new: its number is taken from here on
     */
    record SessionSaved(SessionRow row, boolean opened) implements ShardRecord {
        public SessionSaved {
            if (row.storedWill() != null) {
                throw new IllegalArgumentException(
                        "the will of client " + row.clientId() + " would be lost: read it first");
            }
        }
    }

    /**
     * A session is deleted. Its queue is empty.
     *
     * @param rows the deletions of its subscriptions and QoS 2 state; null to delete them by range
     */
    record SessionRemoved(long session, @Nullable List<RowChange> rows) implements ShardRecord {}

    record SubscriptionSaved(long session, SubscriptionRow row) implements ShardRecord {}

    /**
     * @param filter the text of the filter
     */
    record SubscriptionRemoved(long session, String filter) implements ShardRecord {}

    /**
     * A turn's changes in the queues of the shard's sessions: one record, whatever came.
     *
     * @param block messages that several entries refer to, by their number from 1; may be empty
     * @param blockReferences how many chunks have such entries; 0 if the block is not stored
     * @param queued what waits from now on
     * @param advances what is done with
     * @param references what was released of earlier blocks
     * @param origins what exactly-once publishers call messages among those queued
     */
    record QueuesChanged(
            long blockNumber,
            List<Message> block,
            int blockReferences,
            List<Chunk> queued,
            List<Advance> advances,
            List<References> references,
            Heard origins)
            implements ShardRecord {}

    /**
     * A session is done with entries.
     *
     * @param removed the first places of the chunks of which all entries are done with
     */
    record Advance(long session, QueueState state, long[] removed) {}

    /**
     * A stored block of messages.
     *
     * @param left how many chunks refer to it still; with 0 it goes
     */
    record References(long block, int left) {}

    /**
     * Messages of an exactly-once publisher were taken.
     *
     * @param via the shared subscription that brought them here, the mark of retained messages, or
     *     null
     * @param taken all that is here by now
     */
    record Received(long session, @Nullable String via, TakenNumbers taken) {}

    /** The shard's record of an exactly-once publisher is too old to be asked for. */
    record OriginForgotten(long session, @Nullable String via) implements ShardRecord {}

    /** A QoS 2 PUBLISH of the session's client was taken. */
    record InboundReceived(long session, int packetId, InboundRow row) implements ShardRecord {}

    /** The client let the packet identifier go (PUBREL). */
    record InboundCompleted(long session, int packetId) implements ShardRecord {}

    /** A refusal replaces the open exchange of a packet identifier. */
    record InboundRefused(long session, int packetId, RefusalRow row) implements ShardRecord {}

    /** The client will not retransmit a refused message any more. */
    record RefusalForgotten(long session, int packetId) implements ShardRecord {}

    /**
     * A turn's changes of the shard's retained messages, each topic once.
     *
     * @param totals the shard's retained messages after them
     * @param origins what publishers call the messages
     */
    record RetainedChanged(List<RetainedChange> changes, Totals totals, Heard origins)
            implements ShardRecord {}

    /**
     * @param row the topic's retained message from now on, or null if it has none
     * @param replacedExpiry that of the message that is stored, or {@link Message#NEVER}
     */
    record RetainedChange(Topic topic, @Nullable RetainedRow row, long replacedExpiry) {}

    /** Rows of the metadata store. */
    record MetadataChanged(List<KeyValue> rows) implements ShardRecord {}

    /** Rows of evicted sessions or opt-in features, changed in this order. */
    record RowsChanged(List<RowChange> changes) implements ShardRecord {}

    /** All rows from one key up to another are deleted. */
    @SuppressWarnings("ArrayRecordComponent")
    record RangeDeleted(Space space, byte[] from, byte[] to) implements ShardRecord {}

    /** A null value deletes the row. */
    record RowChange(Space space, byte[] key, byte @Nullable [] value) {
        public RowChange deleted() {
            return new RowChange(space, key, null);
        }

        public void apply(Batch batch) {
            if (value == null) {
                batch.delete(space, key);
            } else {
                batch.put(space, key, value);
            }
        }
    }

    /** What several parts of the shard have gathered in one turn. */
    record Combined(List<ShardRecord> records) implements ShardRecord {}

    /**
     * The numbers that were heard of publishers.
     *
     * @param atMillis when, in milliseconds since the epoch
     */
    record Heard(List<Received> received, long atMillis) {
        public static final Heard NOTHING = new Heard(List.of(), 0);

        public Heard {
            received = List.copyOf(received);
        }
    }

    /** Number and bytes of the retained or delayed messages of a shard. */
    record Totals(long messages, long bytes) {
        public static final Totals NONE = new Totals(0, 0);

        public Totals plus(long moreMessages, long moreBytes) {
            return new Totals(messages + moreMessages, bytes + moreBytes);
        }
    }
}
