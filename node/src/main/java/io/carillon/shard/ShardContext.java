package io.carillon.shard;

import io.carillon.loop.Loop;
import io.carillon.loop.TimeOfDay;
import io.carillon.mqtt.packet.QoS;
import io.carillon.mqtt.packet.ReasonCode;
import io.carillon.mqtt.packet.Topic;
import io.carillon.retain.RetainedMessages;
import io.carillon.session.DropRecord;
import io.carillon.session.Watcher;
import io.carillon.storage.StoreView;
import io.carillon.topic.TopicTrie;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What the parts of one shard share. All of it belongs to the shard's loop.
 *
 * @param lane the lane of this shard's subscribers in the topic trie
 * @param ownRetained the retained messages of this shard
 * @param retained those of all shards
 */
record ShardContext(
        int number,
        int lane,
        Loop loop,
        TimeOfDay clock,
        Journal journal,
        StoreView store,
        StoredQueues queues,
        RetainedMessages ownRetained,
        TopicTrie trie,
        RouteAnnouncer routeAnnouncer,
        Supplier<ShardRouter> publisher,
        int shardCount,
        SessionQuota sessionQuota,
        DiskSpace diskSpace,
        Rights rights,
        Supplier<@Nullable Watcher> watcher,
        RetainedSource retained,
        ShardSettings settings,
        ShardMetrics metrics,
        Map<String, Client> clients) {

    private static final Logger LOG = LoggerFactory.getLogger("io.carillon.shard");

    long now() {
        return clock.millis();
    }

    /** A client of this shard does not get a message. */
    void decided(Client client, Topic topic, QoS qos, DropRecord.Reason reason) {
        boolean isFirst = !client.hasDecisions();
        DropRecord drop = client.decided(topic, qos, reason, now());
        if (isFirst) {
            sessionQuota.count(client);
        }
        Watcher watching = watcher.get();
        if (watching != null) {
            watching.decided(client, drop);
        }
    }

    /** Runs the task on the shard's loop, if this leadership is not over by then. Any thread. */
    void later(Runnable task) {
        loop.execute(() -> whileLed(task));
    }

    /** Runs the task after a while, if this leadership is not over by then. Any thread. */
    void after(long millis, Runnable task) {
        loop.schedule(millis, () -> whileLed(task));
    }

    /**
     * Runs the task on the shard's loop once all that was appended so far is durable, or can't
     * become so, if this leadership is not over by then.
     */
    void onceStored(Runnable task) {
        Runnable next = () -> later(task);
        journal.whenDurable(next, next);
    }

    /**
     * A receipt for what this leadership publishes of what is stored: the next one publishes it
     * again.
     *
     * @param then told of the outcome on the shard's loop, if this leadership is not over by then
     */
    Receipt receipt(Consumer<ReasonCode> then) {
        return new Receipt() {
            @Override
            public void done(ReasonCode outcome) {
                later(() -> then.accept(outcome));
            }

            @Override
            public boolean stands() {
                return journal.leads();
            }
        };
    }

    /** What the log does not take any more is for the next leader, which finds what is stored. */
    private void whileLed(Runnable task) {
        if (journal.leads()) {
            try {
                task.run();
            } catch (ShardStopped e) {
                LOG.info(
                        "shard {} leaves something to its next leader: {}", number, e.getMessage());
            }
        }
    }
}
