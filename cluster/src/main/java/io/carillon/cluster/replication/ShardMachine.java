package io.carillon.cluster.replication;

import io.carillon.cluster.Epoch;
import io.carillon.storage.Batch;
import java.util.List;

/**
 * The state machine of a shard, as its log drives it. All calls are on the shard's loop.
 *
 * @param <R> the type of the records
 */
public interface ShardMachine<R> {

    /** This node leads the shard from here on, and all earlier records are applied. */
    void lead(Epoch epoch);

    /**
     * This node no longer leads the shard, or can no longer commit. Records that were appended but
     * not committed may or may not survive.
     *
     * @param reason one sentence for the log and for operators
     */
    void follow(String reason);

    /**
     * The log accepts no records for a while, because the leader or the voters are about to change.
     * Records that are appended before this returns are committed as usual. {@link #follow} or
     * {@link #resume} comes next.
     *
     * @param reason one sentence for operators
     */
    default void pause(String reason) {}

    /**
     * The log accepts records again, because the change that caused {@link #pause} did not happen.
     */
    default void resume() {}

    /**
     * The shard can no longer commit, and no other node can lead it. It stays on this node, rejects
     * whatever must be stored, and serves the rest.
     *
     * @param reason one sentence for the log and for operators
     */
    default void fail(String reason) {
        follow(reason);
    }

    /**
     * Writes the record's changes to the batch, without other effects. A record is applied once,
     * when it is appended. In a cluster the other replicas get those changes, not the record.
     */
    void apply(R record, Batch batch);

    /** The oldest {@code count} uncommitted records that this node appended are now committed. */
    void committed(int count);

    /**
     * The key ranges of the shard's state: everything that {@link #apply} ever writes, and nothing
     * else. They make up the snapshot for a replica that lags too far. A standalone node does not
     * call it.
     */
    default List<KeyRange> ranges() {
        return List.of();
    }
}
