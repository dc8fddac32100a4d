package io.carillon.cluster.replication;

import io.carillon.cluster.Epoch;
import io.carillon.cluster.ShardId;
import io.carillon.loop.Loop;

/**
 * Makes the records of each shard durable, in order, and tells when they are.
 *
 * <p>A record is complete when it is appended: times, random numbers and identifiers are decided by
 * the leader and stand in it, so that {@link ShardMachine#apply} is a plain write to the store.
 * What must not be seen before the record is durable waits for {@link ShardMachine#committed}.
 *
 * <p>Every call about a shard, and every callback, is on that shard's loop.
 *
 * @param <R> the type of the records
 */
public interface ReplicatedLog<R> {

    /**
     * Starts a shard. {@link ShardMachine#lead} is called, now or later, once its state is complete
     * and this node leads it.
     */
    void open(ShardId shard, Loop loop, ShardMachine<R> machine);

    /**
     * Appends a record. On return it is accepted, not durable. Records of one shard are applied and
     * committed in the order of their appending.
     *
     * @param fence the epoch that {@link ShardMachine#lead} gave to the caller
     * @throws AppendRefused if it is not accepted; nothing was changed then
     */
    void append(ShardId shard, Epoch fence, R record) throws AppendRefused;

    /**
     * Makes what was applied so far readable from the store, before the turn ends and does so
     * anyway. Costs a write; on the shard's loop.
     *
     * @throws io.carillon.storage.StorageException if the store has failed
     */
    void flush(ShardId shard);

    /**
     * Like {@link #flush}, but may leave the commit to the next one of any shard. The caller has to
     * call {@link #requestCommit} before it waits.
     */
    default void flushWithoutCommit(ShardId shard) {
        flush(shard);
    }

    /** Commits what {@link #flushWithoutCommit} wrote, unless that has happened. */
    default void requestCommit(ShardId shard) {}

    /**
     * Steps down as leader, so that another replica can take over. Does nothing without replicas.
     */
    default void resign(ShardId shard, String reason) {}

    /**
     * Announces records for many shards that may wait a few milliseconds to share syncs. Any
     * thread.
     *
     * @param number the same for all parts of one batch
     */
    default void expectBatch(long number) {}

    /**
     * True while so much waits to become durable that whoever feeds the log should pause. Refusals
     * with {@link AppendRefused.Reason#BUSY} come much later. Any thread; never blocks.
     */
    boolean congested();

    /**
     * True while so much waits that no command should begin which appends: well before refusals
     * with {@link AppendRefused.Reason#BUSY}, which would break it off half-way. Any thread; never
     * blocks.
     */
    boolean full();

    /** Whether another node could lead the shard. On the shard's loop. */
    default boolean hasOtherReplicas(ShardId shard) {
        return false;
    }
}
