package io.carillon.node;

import io.carillon.shard.api.ShardMetrics;
import io.carillon.storage.rocks.RocksStore;
import java.nio.file.Path;

/**
 * The place of a node's data, and its content at the start: a node that was started in the wrong
 * folder is an empty one, and otherwise looks the same.
 *
 * @param content for people
 */
record StoredBefore(Path dataDir, boolean isNew, String content) {
    /**
     * To be called before clients can connect.
     *
     * @param alone whether this node leads all shards: else it has not counted what is in them
     */
    static StoredBefore of(RocksStore store, boolean alone, ShardMetrics shards) {
        String content;
        if (store.isNew()) {
            content = "new and empty";
        } else if (alone) {
            content =
                    count(shards.sessions.get(), "session")
                            + ", "
                            + count(shards.retainedMessages.get(), "retained message");
        } else {
            content = Math.ceilDiv(store.diskBytes(), 1 << 20) + " MiB";
        }
        return new StoredBefore(store.dataDir(), store.isNew(), content);
    }

    private static String count(long number, String what) {
        return number + " " + what + (number == 1 ? "" : "s");
    }

    /** For the ready line. */
    @Override
    public String toString() {
        return "data in " + dataDir + " (" + content + ")";
    }
}
