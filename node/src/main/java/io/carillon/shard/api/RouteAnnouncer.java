package io.carillon.shard.api;

import io.carillon.cluster.Epoch;
import io.carillon.loop.AnyThread;
import io.carillon.mqtt.packet.Message;
import io.carillon.mqtt.packet.Topic;
import java.util.List;

/**
 * Tells other nodes what the durable sessions of shards want, as the topic trie hears it, while
 * this node leads these shards. Never blocks; what comes from one thread is done in order.
 */
@AnyThread
public interface RouteAnnouncer {
    /** There is no other node. */
    RouteAnnouncer NONE =
            new RouteAnnouncer() {
                @Override
                public void lead(int shard, Epoch epoch) {}

                @Override
                public void restored(int shard) {}

                @Override
                public void resign(int shard, Runnable then) {
                    then.run();
                }

                @Override
                public void await(int shard, Runnable task) {
                    task.run();
                }

                @Override
                public void awaitReattach(int shard, Reattached task) {
                    task.run(false);
                }

                @Override
                public boolean isThere(long connection) {
                    return false;
                }
            };

    /** This node leads from here on; what the shard's sessions want will come to be in the trie. */
    void lead(int shard, Epoch epoch);

    /** The trie has all that the shard's sessions want: other nodes may go by that. */
    void restored(int shard);

    /**
     * This node leads no longer.
     *
     * @param then run once the trie knows of the shard as one led elsewhere, so that its sessions
     *     can be taken out; on any thread, perhaps before the call returns
     */
    void resign(int shard, Runnable then);

    /**
     * Runs the task once all reachable nodes know what the shard's sessions wanted up to now, or
     * the time for that is over. On any thread, perhaps before the call returns. Never, if the end
     * of this leadership comes first: others may have heard of the next leader and not yet of what
     * it wants.
     */
    void await(int shard, Runnable task);

    /** Like {@link #await}, but skips the wait if no unconfirmed change concerns these filters. */
    default void awaitFilters(int shard, String clientId, List<String> filters, Runnable task) {
        await(shard, task);
    }

    /** Runs the task, on any thread, once no node would skip the look-up of this stored topic. */
    default void whenRetainedVisible(Topic topic, Runnable task) {
        task.run();
    }

    /** A receipt for a retained message that waits for {@link #whenRetainedVisible}. */
    default Receipt onceVisible(Message retained, Receipt receipt) {
        return retained.payload().length == 0
                ? receipt
                : outcome -> {
                    if (outcome.isSuccess()) {
                        whenRetainedVisible(retained.topic(), () -> receipt.done(outcome));
                    } else {
                        receipt.done(outcome);
                    }
                };
    }

    /**
     * Runs the task once each node has announced its connections to this leadership of the shard,
     * or cannot serve them. On any thread, perhaps before the call returns; never, if this is
     * called again.
     */
    void awaitReattach(int shard, Reattached task);

    /** The end of {@link #awaitReattach}. */
    interface Reattached {
        /**
         * @param fenced if true, a member lost its lease for not responding; this runs again once
         *     all have responded
         */
        void run(boolean fenced);
    }

    /**
     * True if the node of a connection may announce it yet: the very start that it was made in is a
     * member.
     *
     * @param connection what it is called, as in {@link AttachRequest#caller}
     */
    boolean isThere(long connection);
}
