package io.carillon.cluster.replication;

import io.carillon.cluster.Epoch;
import io.carillon.cluster.ShardId;
import io.carillon.loop.Loop;

/**
 * Makes the records of each shard durable in order, and reports when they are.
 *
 * <p>A record is deterministic: the leader decides all times, random numbers and identifiers and
 * puts them into it, so that {@link ShardMachine#apply} only writes to the store. Effects that must
 * not be visible before the record is durable wait for {@link ShardMachine#committed}.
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
     * Appends a record, which is accepted but not yet durable on return. The records of a shard are
     * applied and committed in the order in which they were appended.
     *
     * @param fence the epoch that {@link ShardMachine#lead} gave to the caller
     * @throws AppendRefused if it is not accepted; nothing has been changed then
     */
    void append(ShardId shard, Epoch fence, R record) throws AppendRefused;

    /**
     * Makes the records that were applied so far readable from the store now, instead of at the end
     * of the turn. It costs a write. On the shard's loop.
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
     * True while so much is uncommitted that the log's producers should pause. Rejections with
     * {@link AppendRefused.Reason#BUSY} begin at a much higher limit. Any thread; never blocks.
     */
    boolean congested();

    /**
     * True while so much is uncommitted that no command should start appending. That is well before
     * {@link AppendRefused.Reason#BUSY} would abort one halfway. Any thread; never blocks.
     */
    boolean full();

    /** Whether another node could lead the shard. On the shard's loop. */
    default boolean hasOtherReplicas(ShardId shard) {
        return false;
    }
}
