package io.carillon.topic;

import io.carillon.loop.AnyThread;
import io.carillon.mqtt.packet.Subscription;
import io.carillon.mqtt.packet.Topic;
import io.carillon.mqtt.packet.TopicFilter;
import io.carillon.topic.Walk.Found;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * All subscriptions of a node, by filter. Any number of threads match while any number subscribe:
 * matching takes no lock (but see {@link #match}), changes take turns under one.
 *
 * <p>A change is seen by every match that starts after the change returned.
 */
@AnyThread
public final class TopicTrie {
    private static final int DISTURBED_WALKS_MAX = 4;
    private static final int ROUTE_BYTES = 150;

    private final Object writing = new Object();
    private final Writer writer;
    private final Tree tree;
    private final MatchVersions stamps;
    private final AtomicLong version;
    private final boolean hasPeers;
    private final @Nullable UnconfirmedChanges unconfirmed;

    /** The trie of a node that is alone. */
    public TopicTrie() {
        this(new Writer(null, FilterListener.NONE), false);
    }

    /** The trie of a node with peers, which are told what the listener hears. */
    public TopicTrie(DeliveryLoops deliveryLoops, FilterListener listener) {
        this(new Writer(deliveryLoops, listener), true);
    }

    private TopicTrie(Writer writer, boolean hasPeers) {
        this.writer = writer;
        this.tree = writer.tree;
        this.stamps = writer.stamps;
        this.version = writer.version;
        this.hasPeers = hasPeers;
        this.unconfirmed = hasPeers ? new UnconfirmedChanges() : null;
    }

    /**
     * Whom a message to this topic is for [MQTT-3.3.2-3] [MQTT3-3.3.2-3], as at one moment between
     * start and end of the call: a client that moves from one filter to another is never missed in
     * between. Where changes keep disturbing the walk, the call waits for the writers' lock once
     * instead.
     */
    public Match match(Topic topic) {
        Match match = match(topic, true);
        // Read last: a template is added before the routes that it replaces are removed.
        List<TemplateRoute> templates = writer.templates;
        for (int i = 0; i < templates.size(); i++) {
            match = templates.get(i).addTo(match, topic);
        }
        return match;
    }

    /** The same without the {@link #summary} and the {@link #templates()}. */
    public Match matchLoaded(Topic topic) {
        return match(topic, false);
    }

    private Match match(Topic topic, boolean withSummary) {
        Found found;
        Match summarized;
        for (int i = 0; i < DISTURBED_WALKS_MAX; i++) {
            long before = version.get();
            found = Walk.find(tree.root(), topic.utf8());
            summarized = withSummary ? writer.summary.match(topic) : Match.NONE;
            if (version.get() == before) {
                return union(found, summarized);
            }
        }
        synchronized (writing) {
            found = Walk.find(tree.root(), topic.utf8());
            summarized = withSummary ? writer.summary.match(topic) : Match.NONE;
        }
        return union(found, summarized);
    }

    private static Match union(@Nullable Found found, Match summarized) {
        return found == null ? summarized : Walk.union(found).union(summarized);
    }

    public List<TemplateRoute> templates() {
        return writer.templates;
    }

    public void templates(List<TemplateRoute> all) {
        synchronized (writing) {
            writer.templates(all);
        }
    }

    /** Only on a node with peers. */
    public UnconfirmedChanges unconfirmed() {
        return Objects.requireNonNull(unconfirmed);
    }

    /** See {@link UnconfirmedChanges#addRetained}. */
    public void retainedInFlight(Topic topic) {
        if (unconfirmed != null) {
            unconfirmed.addRetained(topic);
        }
    }

    public RouteSummary summary() {
        return writer.summary;
    }

    /** Adds or removes a {@link SummaryPage} of the shard with that delivery loop. */
    public void summarize(
            int deliveryLoop, String page, RouteSummary.Origin origin, boolean present) {
        synchronized (writing) {
            writer.summarize(deliveryLoop, page, origin, present);
        }
    }

    /**
     * Adds a route to the {@link #summary} instead of the tree.
     *
     * @return the handle for {@link #release}, or {@link RouteSummary#DECLINED}
     */
    public long summarize(RemoteSubscribers remote, TopicFilter filter) {
        FilterShape shape = FilterShape.of(filter);
        if (shape == null) {
            return RouteSummary.DECLINED;
        }
        byte[] pattern = patternOf(filter);
        SummaryPage.Fingerprint fingerprint =
                new SummaryPage.Fingerprint(shape, shape.hash(pattern));
        synchronized (writing) {
            return writer.summarize(remote, fingerprint, pattern);
        }
    }

    /** Removes a summarized route. Without its filter, all cached matches become stale. */
    public void release(RemoteSubscribers remote, long handle, @Nullable String filter) {
        byte[] pattern = (filter == null ? "#" : filter).getBytes(StandardCharsets.UTF_8);
        synchronized (writing) {
            writer.release(remote, handle, pattern);
        }
    }

    /** Estimated heap use of the routes to other nodes and to evicted sessions. */
    public long routeBytes() {
        synchronized (writing) {
            return ROUTE_BYTES * writer.routes() + writer.summary.bytes();
        }
    }

    /** The subscriptions themselves, for people. */
    public SubscriptionIndex directory() {
        return new SubscriptionIndex(tree);
    }

    /** False if there is no shared subscription at all, here or elsewhere. */
    public boolean hasGroups() {
        return writer.groups() > 0;
    }

    /** The match of a topic that stays up to date; for one thread at a time. */
    public LiveMatch live(Topic topic) {
        return new LiveMatch(this, topic);
    }

    /** Grows with every change that can alter the match of some topic. */
    public long version() {
        return version.get();
    }

    /** Grows with every change that can alter the match of the topic that has these slots. */
    long stamp(int[] slots) {
        return stamps.sum(slots);
    }

    /**
     * Adds a subscription, in place of the one with the same filter that the subscriber has
     * [MQTT-3.8.4-3] [MQTT3-3.8.4-3].
     *
     * @return the subscription that was replaced, or null if it is new
     */
    public @Nullable Subscription subscribe(Subscriber subscriber, Subscription subscription) {
        TopicFilter filter = subscription.filter();
        byte[] pattern = patternOf(filter);
        Target target = new Target(subscriber, subscription);
        Target replaced;
        synchronized (writing) {
            replaced = writer.add(target, filter, pattern);
        }
        return replaced == null ? null : replaced.subscription();
    }

    /**
     * Adds a subscription that stays in the {@link #summary} for as long as it exists, so peers
     * need no route for it.
     */
    public void subscribeSummarized(Subscriber subscriber, Subscription subscription) {
        byte[] pattern = patternOf(subscription.filter());
        synchronized (writing) {
            writer.addSummarized(
                    new Target(subscriber, subscription), subscription.filter(), pattern);
        }
    }

    /**
     * Removes the subscription of a subscriber with this very filter [MQTT-3.10.4-1]
     * [MQTT3-3.10.4-1].
     *
     * @return false if there is none
     */
    public boolean unsubscribe(Subscriber subscriber, TopicFilter filter) {
        byte[] pattern = patternOf(filter);
        synchronized (writing) {
            return writer.remove(subscriber, filter, pattern);
        }
    }

    /**
     * Somebody elsewhere wants what this filter matches; of a shared subscription, one member.
     *
     * @return false if the stand-in has this filter already
     */
    public boolean route(RemoteSubscribers remote, TopicFilter filter) {
        if (filter.isShared()) {
            return route(remote, filter, 1, 1);
        }
        byte[] pattern = patternOf(filter);
        synchronized (writing) {
            return writer.add(remote.target(), filter, pattern) == null;
        }
    }

    /**
     * A shared subscription has members elsewhere, so many from now on.
     *
     * @param connected members with a client that is connected
     * @param total members at all, at least 1
     * @return false if it had members of this stand-in already
     */
    public boolean route(
            RemoteSubscribers remote, TopicFilter sharedFilter, int connected, int total) {
        return route(remote, sharedFilter, connected, total, 0);
    }

    /** The same, with members to skip; see {@link FilterListener#members}. */
    public boolean route(
            RemoteSubscribers remote,
            TopicFilter sharedFilter,
            int connected,
            int total,
            int stalled) {
        return route(remote, sharedFilter, connected, total, stalled, List.of());
    }

    /** The same, with their permissions. */
    public boolean route(
            RemoteSubscribers remote,
            TopicFilter sharedFilter,
            int connected,
            int total,
            int stalled,
            List<Readership> readers) {
        String name = nameOf(sharedFilter);
        byte[] pattern = patternOf(sharedFilter);
        RemoteShare share =
                new RemoteShare(remote.target(sharedFilter), connected, total, stalled, readers);
        synchronized (writing) {
            return writer.add(share, sharedFilter, name, pattern);
        }
    }

    /**
     * Nobody elsewhere wants this filter any more.
     *
     * @return false if nobody did
     */
    public boolean unroute(RemoteSubscribers remote, TopicFilter filter) {
        byte[] pattern = patternOf(filter);
        synchronized (writing) {
            return writer.remove(remote, filter, pattern);
        }
    }

    /**
     * A durable subscriber's client has connected or disconnected: to be called by its loop each
     * time that {@link Subscriber#online} has changed, with all that it is subscribed to.
     */
    public void onlineChanged(Subscriber subscriber, Collection<Subscription> subscriptions) {
        if (!hasPeers) {
            return;
        }
        for (Subscription subscription : subscriptions) {
            TopicFilter filter = subscription.filter();
            String name = filter.group();
            if (name != null) {
                byte[] pattern = patternOf(filter);
                synchronized (writing) {
                    writer.onlineChanged(subscriber, name, pattern);
                }
            }
        }
    }

    /**
     * Another member for a message of a shared subscription that its member could not take. Whether
     * it may go to another at all is for the caller to know: a QoS 2 message on its way may not.
     *
     * @return null if there is no other member
     */
    public @Nullable Target pickFor(TopicFilter sharedFilter, Topic topic) {
        SharedGroup group = group(sharedFilter);
        return group == null ? null : group.pickFor(topic);
    }

    /**
     * A member of this node for a message that another node has sent here for this shared
     * subscription. One that is connected, or else any.
     *
     * @param party which members it was sent for; see {@link DeliveryLoops}
     * @return null if there is none (any more)
     */
    public @Nullable Target pickHere(TopicFilter sharedFilter, int party, Topic topic) {
        return group(sharedFilter) instanceof ClusterSharedGroup group
                ? group.pickHere(party, topic)
                : null;
    }

    /**
     * A member at that delivery loop, for a message of this shared subscription that is for nobody
     * else. One that is connected, or else any.
     *
     * @return null if there is none (any more)
     */
    public @Nullable Target pickAt(TopicFilter sharedFilter, int deliveryLoop, Topic topic) {
        SharedGroup group = group(sharedFilter);
        return group == null ? null : group.pickAt(deliveryLoop, topic);
    }

    /** Like {@link #onlineChanged}, for {@link Subscriber#stalled} of any subscriber. */
    public void stalledChanged(Subscriber subscriber, Collection<Subscription> subscriptions) {
        for (Subscription subscription : subscriptions) {
            if (hasPeers && subscription.filter().isShared()) {
                synchronized (writing) {
                    writer.stalledChanged(subscriber, group(subscription.filter()));
                }
            }
        }
    }

    /**
     * Whether a shared subscription has a member that is connected and not stalled, on any node.
     */
    public boolean hasReadyMember(TopicFilter sharedFilter) {
        SharedGroup group = group(sharedFilter);
        return group != null && group.hasReadyMember();
    }

    /** The same, of those that may read a topic. */
    public boolean hasReadyMember(TopicFilter sharedFilter, Topic topic) {
        SharedGroup group = group(sharedFilter);
        return group != null && group.hasReadyMember(topic);
    }

    /** Like {@link #onlineChanged}, for {@link Subscriber#readable}. */
    public void scopesChanged(Subscriber subscriber, Collection<Subscription> subscriptions) {
        for (Subscription subscription : subscriptions) {
            if (subscription.filter().isShared()) {
                synchronized (writing) {
                    writer.scopeChanged(subscriber, group(subscription.filter()));
                }
            }
        }
    }

    /** Whether a member on any node may read a topic, even if it is backlogged or offline. */
    public boolean hasReader(TopicFilter sharedFilter, Topic topic) {
        SharedGroup group = group(sharedFilter);
        return group != null && (!group.isRestricted() || group.candidates(topic).hasReader());
    }

    /** Whether a member may read a topic, or would withhold it. */
    public boolean hasTaker(TopicFilter sharedFilter, Topic topic) {
        SharedGroup group = group(sharedFilter);
        return group != null && (!group.isRestricted() || !group.candidates(topic).isEmpty());
    }

    /** Whether the members of a group may differ in their permissions. */
    public boolean isRestricted(TopicFilter sharedFilter) {
        SharedGroup group = group(sharedFilter);
        return group != null && group.isRestricted();
    }

    /** Sets when the feature level lets nodes announce the permissions of their members. */
    public void announceScopesWhen(BooleanSupplier allowed) {
        writer.announcesScopes = allowed;
    }

    /** Whether all nodes know which members of a shared group may read a topic. */
    public boolean picksByTopic() {
        return !hasPeers || writer.announcesScopes.getAsBoolean();
    }

    /** Whether a member is ready, or one on this node is only {@linkplain Subscriber#busy busy}. */
    public boolean hasReadyOrBusyMember(TopicFilter sharedFilter, Topic topic) {
        SharedGroup group = group(sharedFilter);
        return group != null && (group.hasReadyMember(topic) || group.hasBusyMember(topic));
    }

    /** Whether a shared subscription has any member, on any node. */
    public boolean hasMembers(TopicFilter sharedFilter) {
        return group(sharedFilter) != null;
    }

    private @Nullable SharedGroup group(TopicFilter sharedFilter) {
        String name = nameOf(sharedFilter);
        Node node = tree.find(patternOf(sharedFilter));
        return node == null ? null : node.group(name);
    }

    private static String nameOf(TopicFilter sharedFilter) {
        String name = sharedFilter.group();
        if (name == null) {
            throw new IllegalArgumentException(sharedFilter + " is not a shared subscription");
        }
        return name;
    }

    private static byte[] patternOf(TopicFilter filter) {
        return filter.pattern().getBytes(StandardCharsets.UTF_8);
    }

    /** The number of subscriptions on this node, shared ones included. */
    public long subscriptionCount() {
        synchronized (writing) {
            return writer.subscriptions();
        }
    }

    /** The number of shared subscriptions on this node. */
    public long sharedSubscriptionCount() {
        synchronized (writing) {
            return writer.sharedSubscriptions();
        }
    }

    /** The number of filters that somebody elsewhere wants, counted once for each stand-in. */
    public long routeCount() {
        synchronized (writing) {
            return writer.routes() + writer.summarizedRoutes();
        }
    }

    /** The number of distinct filters in the tree. */
    public long filterCount() {
        synchronized (writing) {
            return writer.filters();
        }
    }

    /** True if no branch is left. */
    boolean isBare() {
        return tree.root().isEmpty();
    }
}
