package io.carillon.metadata.store;

import io.carillon.loop.AnyThread;
import io.carillon.record.KeyValue;
import io.carillon.storage.StoreView;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** The shards of this node, as the metadata store writes to them. */
@AnyThread
public interface ShardLogs {
    /** Computes changes of {@link MetadataLayout#SPACE}, on the loop of the shard's leader. */
    interface Update {
        /**
         * Returns at least one change.
         *
         * @param state includes everything appended so far
         * @param epoch higher for each later leader
         */
        List<KeyValue> prepare(StoreView state, long epoch);
    }

    /**
     * Commits an update.
     *
     * @return false if it was not attempted, because this node can't append to the shard now; fails
     *     if the outcome is unknown
     */
    CompletableFuture<Boolean> commit(int shard, Update update);
}
