package io.carillon.shard.queue;

import io.carillon.metadata.Capability;
import io.carillon.record.DeduplicationRow;
import io.carillon.record.PublishSequence;
import io.carillon.record.Rows;
import io.carillon.record.ShardRecord.Heard;
import io.carillon.record.ShardRecord.OriginForgotten;
import io.carillon.record.ShardRecord.Received;
import io.carillon.record.ShardRecord.RowChange;
import io.carillon.record.TakenNumbers;
import io.carillon.shard.api.Publication;
import io.carillon.shard.state.ShardContext;
import io.carillon.shard.store.Keys;
import io.carillon.shard.store.PublishSource;
import io.carillon.shard.store.Spaces;
import io.carillon.storage.Cursor;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A shard's sequence numbers of each exactly-once publisher. A row is kept as long as its publisher
 * may come back after a crash and send again: a week for a session, an hour for a will, which the
 * broker itself publishes again when it starts. So their number is bounded by the publishers of
 * that time.
 */
public final class DeduplicationTable {
    /** Not a filter: the message becomes its topic's retained one. */
    public static final String RETAINED = "$retained";

    /** The start of the name under which a stream's partition records its messages. */
    public static final String STREAM = "$stream/";

    public static final long SESSION_KEPT_MILLIS = Duration.ofDays(7).toMillis();
    public static final long WILL_KEPT_MILLIS = Duration.ofHours(1).toMillis();

    private static final int ROWS_PER_TICK = 200;
    private static final int SOURCES_MAX = 10_000;

    /**
     * So many seconds of this leadership come before anything is forgotten: the wills of the last
     * run are published again, and what nodes owe each other is here.
     */
    public static final int STEADY_TICKS = 600;

    private final ShardContext shard;
    private final Rejections rejections;
    private final OrderFences fences;
    private final byte[] first;
    private byte[] from;
    private int ticks;

    /** What {@link #isKnown} has just read: a retry on a standalone node must not lower it. */
    private TakenNumbers lastRead = TakenNumbers.NONE;

    /**
     * What is here of the sources that were heard of last; in a cluster only. There everything is
     * compared: a copy may come by way of a former leader of the publisher's session, or from a
     * node that had lost sight of this leader, long after the message itself.
     */
    private final LinkedHashMap<PublishSource, TakenNumbers> sources =
            new LinkedHashMap<>(0, 0.75f, true);

    public DeduplicationTable(ShardContext shard) {
        this.shard = shard;
        this.rejections = new Rejections(shard);
        this.fences = new OrderFences(shard);
        this.first = Keys.shard(shard.number());
        this.from = first;
    }

    /**
     * True if a message is here already. Alone, only what may have been routed before is looked
     * for.
     *
     * @param via see {@link PublishSource}
     */
    public boolean isKnown(PublishSequence sequence, @Nullable String via) {
        PublishSource source = new PublishSource(sequence.session(), via);
        boolean clustered = shard.settings().isClustered();
        if (!clustered && !sequence.repeat()) {
            return false;
        }
        lastRead = clustered ? taken(source) : stored(source);
        return lastRead.has(sequence.number());
    }

    /**
     * Whether a rejected message may no longer be stored, because the receiver may have a later
     * one. After a failover the cluster repeats messages itself, also those of MQTT 5 publishers,
     * which have no {@link OrderFences}.
     */
    public boolean isOvertaken(
            Publication publication,
            PublishSequence sequence,
            @Nullable String via,
            String rejection) {
        return publication.attempt() == null
                && publication.source() == Publication.Source.PUBLISHER
                && shard.settings().isClustered()
                && shard.settings().features().allows(Capability.PUBLISH_ATTEMPTS)
                && !rejections.containsAllAfter(
                        sequence,
                        taken(new PublishSource(sequence.session(), via)).newest(),
                        rejection);
    }

    private TakenNumbers taken(PublishSource source) {
        TakenNumbers known = sources.get(source);
        if (known == null) {
            known = stored(source);
            learn(source, known);
        }
        return known;
    }

    private TakenNumbers stored(PublishSource source) {
        shard.journal().flush();
        byte[] key = Keys.origin(shard.number(), source.session(), source.via());
        byte[] value = shard.store().get(Spaces.ORIGINS, key);
        return value == null ? TakenNumbers.NONE : Rows.decodeOrigin(value).taken();
    }

    /**
     * The message is taken: what is to be recorded with it. The messages of a session come in their
     * order, but those of a shared subscription: other members have some of them, and may leave.
     */
    public Received takes(PublishSequence sequence, @Nullable String via) {
        long number = sequence.number();
        TakenNumbers taken = (sequence.repeat() ? lastRead : TakenNumbers.NONE).upTo(number);
        if (shard.settings().isClustered()) {
            PublishSource source = new PublishSource(sequence.session(), via);
            TakenNumbers before = taken(source);
            boolean isShared = via != null && !via.equals(RETAINED) && !via.startsWith(STREAM);
            taken = isShared ? before.with(number) : before.upTo(number);
            learn(source, taken);
        }
        return new Received(sequence.session(), via, taken);
    }

    /**
     * True if a retained message must not replace what is there: it comes by way of a former
     * connection of its publisher, and of the present one something was here already. What was not
     * acknowledged to the former one the client has sent again, or forgotten. In a cluster only.
     */
    public boolean isLate(Publication publication) {
        if (!shard.settings().isClustered()) {
            return false;
        }
        PublishSequence sequence = publication.sequence();

        PublishSequence connection = connection(publication);
        return connection != null
                && (sequence == null || sequence.session() < 0)
                && taken(new PublishSource(connection.session(), RETAINED)).newest()
                        > connection.number();
    }

    /** Like {@link #takes}, for a message that is stored outside the queues. */
    public RowChange row(PublishSequence sequence) {
        return new RowChange(
                Spaces.ORIGINS,
                Keys.origin(shard.number(), sequence.session(), null),
                Rows.encode(new DeduplicationRow(takes(sequence, null).taken(), shard.now())));
    }

    /** A retained message is taken: what is to be recorded with it. */
    public Heard retained(Publication publication) {
        boolean clustered = shard.settings().isClustered();
        if (!clustered && publication.sequence() == null) {
            return Heard.NOTHING;
        }
        List<Received> received = new ArrayList<>(2);
        PublishSequence sequence = publication.sequence();
        if (sequence != null) {
            received.add(takes(sequence, RETAINED));
        }
        PublishSequence connection = clustered ? connection(publication) : null;
        if (connection != null && !isKnown(connection, RETAINED)) {
            received.add(takes(connection, RETAINED));
        }
        return new Heard(received, shard.now());
    }

    /** The connection as a source: a negative number that no other has, but by luck. */
    private static @Nullable PublishSequence connection(Publication publication) {
        String client = publication.publisherId();
        if (client == null || publication.attachment() == 0) {
            return null;
        }
        long hash = 0xCBF29CE484222325L;
        for (int i = 0; i < client.length(); i++) {
            hash = (hash ^ client.charAt(i)) * 0x100000001B3L;
        }
        return new PublishSequence(
                hash ^ hash >>> 32 | Long.MIN_VALUE, publication.attachment(), false);
    }

    /** What was taken last was not stored: only what is stored is known. */
    public void forget() {
        sources.clear();
        rejections.invalidate();
    }

    public OrderFences fences() {
        return fences;
    }

    public Rejections rejections() {
        return rejections;
    }

    private void learn(PublishSource source, TakenNumbers taken) {
        sources.put(source, taken);
        if (sources.size() > SOURCES_MAX) {
            sources.pollFirstEntry();
        }
    }

    /** Called about once a second: looks at some rows, and forgets those that are too old. */
    public void tick() {
        if (ticks < STEADY_TICKS) {
            ticks++;
            return;
        }
        shard.journal().flush();
        try (Cursor cursor =
                shard.store().cursor(Spaces.ORIGINS, from, Keys.shard(shard.number() + 1))) {
            boolean more = cursor.seek(from);
            for (int i = 0; i < ROWS_PER_TICK; i++) {
                if (!more) {
                    from = first;
                    return;
                }
                byte[] key = cursor.key();
                if (isOld(Keys.originOf(key), Rows.decodeOrigin(cursor.value()))) {
                    String via = Keys.originViaOf(key);
                    shard.journal().append(new OriginForgotten(Keys.originOf(key), via));
                }
                more = cursor.next();
                from = key;
            }
        }
    }

    private boolean isOld(long session, DeduplicationRow row) {
        long kept = session < 0 ? WILL_KEPT_MILLIS : SESSION_KEPT_MILLIS;
        return shard.clock().hasPassed(row.atMillis() + kept);
    }
}
