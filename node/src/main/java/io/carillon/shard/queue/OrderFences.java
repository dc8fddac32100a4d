package io.carillon.shard.queue;

import io.carillon.record.PublishSequence;
import io.carillon.record.Rows;
import io.carillon.record.ShardRecord.Received;
import io.carillon.record.TakenNumbers;
import io.carillon.session.PublishAttempt;
import io.carillon.shard.api.Publication;
import io.carillon.shard.state.ShardContext;
import io.carillon.shard.store.Keys;
import io.carillon.shard.store.Spaces;
import java.util.LinkedHashMap;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * For each publisher, QoS and receiver, the latest {@link PublishAttempt} that had a message
 * rejected. The fences are stored with the rejections, and expire, as rows of the {@link
 * DeduplicationTable}, so the next leader has them.
 */
public final class OrderFences {

    private static final int CACHED_MAX = 2_048;

    /** The source of a row that is rewritten with each fence. Without it, none is looked up. */
    private static final long MARKER = PublishSequence.source(-2, -2);

    private static final String VIA = "!fence";

    private final ShardContext shard;

    /** The latest fences, whose rows may not be readable yet. */
    private final LinkedHashMap<Long, PublishAttempt> recent = new LinkedHashMap<>(0);

    private int unflushed;

    /** When the last fence expires; 0 if there is none, and -1 until the marker is read. */
    private long expiryMillis = -1;

    OrderFences(ShardContext shard) {
        this.shard = shard;
    }

    /** To be called before a message is placed, while its record may still be closed. */
    public void prepare() {
        if (unflushed > CACHED_MAX / 2) {
            shard.journal().flush();
            unflushed = 0;
        }
        while (recent.size() > CACHED_MAX) {
            recent.pollFirstEntry();
        }
    }

    /** False if no fence can apply, which is the usual case. */
    public boolean mayBlock(Publication publication) {
        if (publication.attempt() == null) {
            return false;
        }
        if (publication.attempt().hasFailed()) {
            return true;
        }
        if (expiryMillis < 0) {
            byte[] marker = read(MARKER);
            expiryMillis =
                    marker == null
                            ? 0
                            : Rows.decodeOrigin(marker).atMillis()
                                    + DeduplicationTable.WILL_KEPT_MILLIS;
        }
        if (expiryMillis > 0 && shard.clock().hasPassed(expiryMillis)) {
            expiryMillis = 0;
            recent.clear();
        }
        return expiryMillis > 0;
    }

    /** Whether the message would overtake a rejected one. */
    public boolean blocks(Publication publication, String receiver) {
        return (publication.attempt() != null && publication.attempt().hasFailed())
                || hasRejected(publication, receiver);
    }

    /** The same without what other receivers have rejected. */
    public boolean hasRejected(Publication publication, String receiver) {
        PublishAttempt fence = mayBlock(publication) ? fence(source(publication, receiver)) : null;
        return fence != null
                && !Objects.requireNonNull(publication.attempt()).unmarked().isAfter(fence);
    }

    /** The receiver has rejected the message. */
    public void raise(Publication publication, String receiver) {
        PublishAttempt attempt = publication.attempt();
        if (attempt == null || !shard.journal().isOpen()) {
            return;
        }
        long source = source(publication, receiver);
        PublishAttempt before = fence(source);
        PublishAttempt fence =
                before == null || attempt.unmarked().isAfter(before) ? attempt.unmarked() : before;
        recent.putLast(source, fence);
        unflushed++;
        expiryMillis = shard.now() + DeduplicationTable.WILL_KEPT_MILLIS;
        // Even if it is unchanged: the log may have refused the earlier record.
        shard.queues()
                .add(
                        new Received(
                                source,
                                VIA,
                                new TakenNumbers(fence.attachment(), fence.restarts())));
        shard.queues().add(new Received(MARKER, VIA, TakenNumbers.NONE));
    }

    private @Nullable PublishAttempt fence(long source) {
        PublishAttempt known = recent.get(source);
        byte[] row = known == null ? read(source) : null;
        if (row == null) {
            return known;
        }
        TakenNumbers stored = Rows.decodeOrigin(row).taken();
        return new PublishAttempt(stored.newest(), stored.missing());
    }

    private byte @Nullable [] read(long source) {
        return shard.store().get(Spaces.ORIGINS, Keys.origin(shard.number(), source, VIA));
    }

    /** A hash, since IDs can be long. Attachments of a standalone node don't apply in a cluster. */
    private long source(Publication publication, String receiver) {
        long scope =
                PublishSequence.source(
                        shard.settings().isClustered() ? 1 : 0, publication.qos().level());
        return hash(
                hash(scope, Objects.requireNonNullElse(publication.publisherId(), "")), receiver);
    }

    private static long hash(long seed, String text) {
        long hash = PublishSequence.source(seed, text.length());
        for (int i = 0; i < text.length(); i++) {
            hash = PublishSequence.source(hash, text.charAt(i));
        }
        return hash;
    }
}
