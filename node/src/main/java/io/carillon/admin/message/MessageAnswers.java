package io.carillon.admin.message;

import io.carillon.admin.reply.LedShards;
import io.carillon.api.Refused;
import io.carillon.api.between.FindSubscriptions;
import io.carillon.api.between.ReadRetained;
import io.carillon.api.between.RetainedMessages;
import io.carillon.api.between.RetainedSlice;
import io.carillon.api.between.Subscriptions;
import io.carillon.api.v1.ListRetainedRequest;
import io.carillon.api.v1.PublishBatchRequest;
import io.carillon.api.v1.PublishBatchResponse;
import io.carillon.api.v1.PublishRequest;
import io.carillon.api.v1.PublishResponse;
import io.carillon.delivery.MessageRouter;
import io.carillon.delivery.PoisonTopics;
import io.carillon.shard.Shards;
import io.carillon.topic.TopicTrie;
import java.time.InstantSource;

/**
 * Answers for the subscriptions that live at this node and the retained messages of the shards that
 * it leads, and publishes. Calls block; on virtual threads.
 */
public final class MessageAnswers {
    private final SubscriptionSearch subscriptions;
    private final RetainedPages pages;
    private final RetainedSlices slices;
    private final Publishing publishing;

    /**
     * Answers for a node.
     *
     * @param node its name
     * @param router what connections publish through
     */
    public MessageAnswers(
            String node,
            TopicTrie trie,
            Shards shards,
            MessageRouter router,
            PoisonTopics poisonTopics,
            int messageBytesMax,
            InstantSource clock) {
        LedShards led = new LedShards(shards.admin());
        this.subscriptions = new SubscriptionSearch(node, trie.directory(), led);
        this.pages = new RetainedPages(shards, led);
        this.slices = new RetainedSlices(shards);
        this.publishing =
                new Publishing(trie, router, poisonTopics, shards, messageBytesMax, clock);
    }

    public Subscriptions find(FindSubscriptions question) throws Refused {
        return subscriptions.find(question);
    }

    public RetainedMessages list(ListRetainedRequest request) throws Refused {
        return pages.read(request);
    }

    public RetainedSlice read(ReadRetained question) throws Refused {
        return slices.read(question);
    }

    public PublishResponse publish(PublishRequest request) throws Refused {
        return publishing.publish(request);
    }

    public PublishBatchResponse publish(PublishBatchRequest request) throws Refused {
        return new BatchPublishing(publishing).publish(request);
    }
}
