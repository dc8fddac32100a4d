package io.carillon.cluster.membership;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** One node's part of a shared map, in the cluster. Any thread; no call blocks. */
interface PartStore {

    /**
     * Writes and removes entries. The stage completes once all changes are stored and backed up,
     * and fails if that is unknown for any of them. Only one call is in flight at a time.
     */
    CompletionStage<Void> write(Map<String, byte[]> put, Set<String> removed);

    /**
     * Reads the part page by page. The next page is read once the stage that was returned for the
     * previous one completes. Entries that change meanwhile may be missed. The result fails if the
     * read or a page's stage does.
     */
    CompletionStage<Void> read(
            Function<List<Map.Entry<String, byte[]>>, CompletionStage<Void>> page);

    /** The value of one key; null if there is none. */
    CompletionStage<byte @Nullable []> get(String key);

    /** Removes all entries. The stage fails if some may remain. */
    CompletionStage<Void> clear();

    /**
     * Subscribes to changes, and returns a task that unsubscribes. The changes of one key are in
     * order.
     */
    CompletionStage<Runnable> listen(Changes changes);

    /** Receives changes, on one of Hazelcast's threads. */
    interface Changes {
        void put(String key, byte[] value);

        void removed(String key);

        /** The part was cleared, or some entries may have been lost. */
        void lost();
    }
}
