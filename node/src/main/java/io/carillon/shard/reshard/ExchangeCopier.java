package io.carillon.shard.reshard;

import io.carillon.record.DeduplicationRow;
import io.carillon.record.InboundRow;
import io.carillon.record.PublishSequence;
import io.carillon.record.RefusalRow;
import io.carillon.record.Rows;
import io.carillon.record.SelectedMember;
import io.carillon.record.TakenNumbers;
import io.carillon.shard.queue.Rejections;
import io.carillon.shard.store.Keys;
import io.carillon.shard.store.Spaces;
import io.carillon.storage.Space;
import java.math.BigInteger;
import org.jspecify.annotations.Nullable;

/**
 * Copies open QoS 2 exchanges, and the deduplication rows that keep their retransmissions, and
 * wills, from being queued twice.
 *
 * <p>A key of old shard s moves to a shard that equals s modulo the greatest common divisor of both
 * shard counts. Each of those gets the deduplication rows of s.
 */
final class ExchangeCopier {
    /** Scratch: the old numbers of sessions that may retransmit a message. */
    static final Space PUBLISHERS = new Space("publishers");

    private static final int REFUSAL_KEY_BYTES = 12;

    private final BufferedStore target;
    private final BufferedStore scratch;
    private final SessionCopier sessions;
    private final int shards;
    private final int divisor;

    ExchangeCopier(
            BufferedStore target,
            BufferedStore scratch,
            SessionCopier sessions,
            int oldShards,
            int shards) {
        this.target = target;
        this.scratch = scratch;
        this.sessions = sessions;
        this.shards = shards;
        this.divisor = BigInteger.valueOf(oldShards).gcd(BigInteger.valueOf(shards)).intValue();
    }

    void rememberPublisher(byte[] key) {
        if (key.length == REFUSAL_KEY_BYTES || Keys.packetIdOf(key) != 0) {
            scratch.putNumber(PUBLISHERS, Keys.of(Keys.numberOf(key)), 1);
        }
    }

    void copyInbound(byte[] newKey, byte[] value) {
        if (newKey.length == REFUSAL_KEY_BYTES) {
            RefusalRow old = RefusalRow.decode(value);
            RefusalRow row =
                    new RefusalRow(
                            old.number(),
                            old.fingerprint(),
                            old.receivedMillis(),
                            old.lacking(),
                            old.picks().stream().map(this::relocate).toList());
            target.batch().put(Spaces.INBOUND, newKey, row.encode());
        } else if (Keys.packetIdOf(newKey) == 0) {
            raiseLastNumber(Keys.numberOf(newKey), Rows.decodeNumber(value));
        } else {
            InboundRow old = Rows.decodeInbound(value);
            InboundRow row =
                    new InboundRow(
                            old.number(),
                            old.picks().stream().map(this::relocate).toList(),
                            true,
                            old.fingerprint());
            target.batch().put(Spaces.INBOUND, newKey, Rows.encode(row));
        }
    }

    /**
     * Moves a stored choice to the shard's successor, which knows whether the message was queued,
     * and forwards it if it has no member.
     */
    SelectedMember relocate(SelectedMember member) {
        return member instanceof SelectedMember.InShard(String filter, int shard)
                ? new SelectedMember.InShard(filter, shard % shards)
                : member;
    }

    void copyOrigin(int oldShard, byte[] key, byte[] value) {
        DeduplicationRow row = Rows.decodeOrigin(value);
        long source = Keys.originOf(key);
        boolean isSession = source > 0;
        long old = isSession ? PublishSequence.sessionOf(source) : source;
        long origin =
                isSession && scratch.get(PUBLISHERS, Keys.of(old)) == null
                        ? 0
                        : sessions.renumber(old);
        if (origin == 0) {
            return; // nothing will be sent again under these numbers
        }
        if (isSession) {
            // This shard's snapshot may be newer than the publisher's.
            raiseLastNumber(origin, row.taken().newest());
        }
        putOrigin(oldShard, origin + source - old, Keys.originViaOf(key), row); // the same series
    }

    /** Writes a deduplication row to each successor of an old shard. */
    void putOrigin(int oldShard, long origin, @Nullable String via, DeduplicationRow row) {
        for (int shard = oldShard % divisor; shard < shards; shard += divisor) {
            byte[] newKey = Keys.origin(shard, origin, via);
            byte[] other = target.get(Spaces.ORIGINS, newKey);
            target.put(
                    Spaces.ORIGINS,
                    newKey,
                    other == null
                            ? Rows.encode(row)
                            : Rows.encode(
                                    union(row, Rows.decodeOrigin(other), Rejections.owns(via))));
        }
    }

    private void raiseLastNumber(long session, long number) {
        byte[] key = Keys.packetId(session, 0);
        target.putNumber(
                Spaces.INBOUND, key, Math.max(number, target.getNumber(Spaces.INBOUND, key)));
    }

    private static DeduplicationRow union(
            DeduplicationRow one, DeduplicationRow other, boolean rejections) {
        if (one.taken().newest() < other.taken().newest()) {
            return union(other, one, rejections);
        }
        TakenNumbers taken = one.taken();
        for (int behind = 1; behind <= Long.SIZE; behind++) {
            long number = taken.newest() - behind;
            if (!rejections) {
                taken = other.taken().has(number) ? taken.with(number) : taken;
            } else if (other.taken().newest() == taken.newest() && !other.taken().has(number)) {
                taken = taken.without(number);
            }
        }
        return new DeduplicationRow(taken, Math.max(one.atMillis(), other.atMillis()));
    }
}
