package io.carillon.shard.queue;

import io.carillon.record.PublishSequence;
import io.carillon.record.Rows;
import io.carillon.record.ShardRecord.Received;
import io.carillon.record.TakenNumbers;
import io.carillon.shard.api.SinkSession;
import io.carillon.shard.state.ShardContext;
import io.carillon.shard.store.Keys;
import io.carillon.shard.store.PublishSource;
import io.carillon.shard.store.Spaces;
import java.util.HashMap;
import java.util.Map;

/**
 * The exceptions to the {@link DeduplicationTable}: numbered messages that the shard has seen but a
 * full sink refused. When such a message is repeated, exactly those sinks still need it.
 *
 * <p>They are stored, and expire, as rows of that table: a bitmap of 64 numbers for each publisher
 * and sink queue, in a ring of rows that covers far more numbers than a publisher can have in
 * flight.
 */
final class SinkRefusals {
    private static final int RING_ROWS = 16_384;
    private static final int UNFLUSHED_MAX = 1_024;

    private final ShardContext shard;

    /** Changes that may not be readable yet. Flushing instead would split a message's record. */
    private final Map<PublishSource, TakenNumbers> unflushed = new HashMap<>();

    private boolean invalid;

    SinkRefusals(ShardContext shard) {
        this.shard = shard;
    }

    /** To be called before a message is placed, while its record may still be closed. */
    void prepare() {
        if (invalid || unflushed.size() > UNFLUSHED_MAX) {
            shard.journal().flush();
            unflushed.clear();
            invalid = false;
        }
    }

    /** The newest changes were not stored. */
    void invalidate() {
        invalid = !unflushed.isEmpty();
    }

    boolean contains(PublishSequence sequence, SinkSession sink) {
        return !row(source(sequence, sink), sequence).has(sequence.number());
    }

    void set(PublishSequence sequence, SinkSession sink, boolean refused) {
        PublishSource source = source(sequence, sink);
        TakenNumbers before = row(source, sequence);
        TakenNumbers after =
                refused ? before.without(sequence.number()) : before.with(sequence.number());
        unflushed.put(source, after);
        shard.queues().add(new Received(source.session(), source.via(), after));
    }

    private TakenNumbers row(PublishSource source, PublishSequence sequence) {
        TakenNumbers row = unflushed.get(source);
        if (row == null) {
            byte[] value =
                    shard.store()
                            .get(
                                    Spaces.ORIGINS,
                                    Keys.origin(shard.number(), source.session(), source.via()));
            row = value == null ? TakenNumbers.NONE : Rows.decodeOrigin(value).taken();
        }
        long end = (sequence.number() / Long.SIZE + 1) * Long.SIZE;
        return row.newest() == end ? row : new TakenNumbers(end, 0);
    }

    private static PublishSource source(PublishSequence sequence, SinkSession sink) {
        long slot = sequence.number() / Long.SIZE % RING_ROWS;
        return new PublishSource(
                sequence.session(), SinkSession.PREFIX + sink.queueId() + "/" + slot);
    }
}
