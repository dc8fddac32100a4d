package io.carillon.shard.queue;

import io.carillon.mqtt.packet.Message;
import io.carillon.mqtt.packet.TopicFilter;
import io.carillon.record.Queued;
import io.carillon.session.PublishOutcome;
import io.carillon.shard.api.Publication;
import io.carillon.shard.state.Client;
import io.carillon.shard.state.ShardContext;
import java.util.function.Consumer;

/** Gives a queued message of a shared subscription to another member. On the shard's loop. */
public final class Reassignment {
    private Reassignment() {}

    /** Returns false, and never reports an outcome, if no member is ready for it. */
    public static boolean start(
            ShardContext shard, Client from, Queued queued, Consumer<PublishOutcome> outcome) {
        Message message = queued.message();
        String text = queued.sharedFilter();
        if (message == null || text == null || !shard.trie().hasReadyMember(TopicFilter.of(text))) {
            return false;
        }
        shard.metrics().sharedReassigned.increment();
        shard.publisher()
                .get()
                .redispatch(
                        new Publication(message, queued.qos(), queued.retain(), null),
                        TopicFilter.of(text),
                        from.id,
                        shard.receipt(outcome));
        return true;
    }
}
