package io.carillon.cluster.ownership;

import java.util.function.Consumer;

/**
 * The port through which nodes share the state of their shards: one entry per shard, written by its
 * leader and read by all. Entries may arrive late, twice, in any order or not at all, and an older
 * one may overwrite a newer one. So readers keep the newest, and each leader repeats its entries
 * periodically with a new revision.
 */
public interface OwnershipView {

    /** Publishes the entry of a shard that this node leads. Any thread; never blocks. */
    void put(Ownership ownership);

    /**
     * Calls the listener for each existing and future entry. The listener runs on any thread, and
     * must not block.
     */
    void listen(Consumer<Ownership> listener);
}
