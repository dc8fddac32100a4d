package io.carillon.admin.message;

import io.carillon.admin.reply.Await;
import io.carillon.api.MessageFeed;
import io.carillon.api.Refused;
import io.carillon.loop.AnyThread;
import io.carillon.mqtt.packet.QoS;
import io.carillon.mqtt.packet.Subscription;
import io.carillon.mqtt.packet.SubscriptionOptions;
import io.carillon.mqtt.packet.SubscriptionOptions.RetainHandling;
import io.carillon.net.connection.RouteBarrier;
import io.carillon.topic.TopicTrie;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;

/** Creates operators' subscriptions on this node. */
@AnyThread
public final class Feeds {
    private static final SubscriptionOptions EVERYTHING =
            new SubscriptionOptions(QoS.EXACTLY_ONCE, false, true, RetainHandling.NEVER);

    private final TopicTrie trie;
    private final RouteBarrier routes;
    private final int eventLoops;
    private final AtomicInteger count = new AtomicInteger();

    /**
     * Creates the feeds of a node.
     *
     * @param eventLoops the first delivery loops of the trie
     */
    public Feeds(TopicTrie trie, RouteBarrier routes, int eventLoops) {
        this.trie = trie;
        this.routes = routes;
        this.eventLoops = eventLoops;
    }

    /** Returns once all nodes know of the subscription. Blocks; on a virtual thread. */
    public MessageFeed open(String filter) throws Refused {
        Subscription subscription = new Subscription(Topics.filter(filter), EVERYTHING, 0);
        int number = count.incrementAndGet();
        Feed feed =
                new Feed(
                        "$admin-" + number,
                        Math.floorMod(number, eventLoops),
                        self -> trie.unsubscribe(self, subscription.filter()));
        trie.subscribe(feed, subscription);
        CompletableFuture<Boolean> known = new CompletableFuture<>();
        routes.await(() -> known.complete(true));
        try {
            Await.answer(known);
        } catch (Refused e) {
            feed.close();
            throw e;
        }
        return feed;
    }
}
