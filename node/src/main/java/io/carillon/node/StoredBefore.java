package io.carillon.node;

import io.carillon.node.environment.DataVolume;
import io.carillon.shard.api.ShardMetrics;
import io.carillon.storage.Store;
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
    static StoredBefore of(DataVolume volume, Store store, boolean alone, ShardMetrics shards) {
        String content;
        if (volume.isNew()) {
            content = "new and empty";
        } else if (alone) {
            content =
                    count(shards.sessions.get(), "session")
                            + ", "
                            + count(shards.retainedMessages.get(), "retained message");
        } else {
            content = Math.ceilDiv(store.diskBytes(), 1 << 20) + " MiB";
        }
        return new StoredBefore(volume.path(), volume.isNew(), content);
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
