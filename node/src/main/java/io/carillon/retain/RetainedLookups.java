package io.carillon.retain;

import io.carillon.mqtt.packet.Subscription;
import io.carillon.mqtt.packet.SubscriptionOptions.RetainHandling;
import io.carillon.mqtt.packet.Topic;
import io.carillon.mqtt.packet.TopicFilter;
import io.carillon.topic.TopicSets;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The retained messages that one session is still owed: those of new subscriptions, then those of
 * topics whose updates it missed as a slow consumer. Not thread-safe.
 */
public final class RetainedLookups {
    /** The bound on missed topics, and the usual one on superseded topics. */
    public static final int TOPICS_MAX = 1_024;

    /** Reads a subscription's whole filter, or one missed topic that it matches. */
    public record Lookup(Subscription subscription, TopicFilter filter, boolean missed) {}

    private final LinkedHashMap<String, Subscription> pending = new LinkedHashMap<>(0);
    private final LinkedHashSet<Topic> missed = new LinkedHashSet<>(0);
    private final Set<Topic> superseded = new HashSet<>(0);

    public void add(Subscription subscription) {
        pending.put(subscription.filter().text(), subscription);
    }

    /** Notes a dropped update. Past the bound, all subscriptions are read again instead. */
    public void missed(Topic topic, Collection<Subscription> subscriptions) {
        if (missed.add(topic) && missed.size() > TOPICS_MAX) {
            missed.clear();
            subscriptions.stream().filter(RetainedLookups::wantsRetained).forEach(this::add);
        }
    }

    public boolean isEmpty() {
        return pending.isEmpty() && missed.isEmpty();
    }

    public @Nullable Lookup poll(Collection<Subscription> subscriptions) {
        if (!pending.isEmpty()) {
            Subscription next = pending.pollFirstEntry().getValue();
            return new Lookup(next, next.filter(), false);
        }
        while (!missed.isEmpty()) {
            String topic = missed.removeFirst().name();
            for (Subscription each : subscriptions) {
                if (wantsRetained(each) && TopicSets.matches(each.filter().pattern(), topic)) {
                    return new Lookup(each, TopicFilter.of(topic), true);
                }
            }
        }
        return null;
    }

    /**
     * Notes a live delivery, which an older retained message must not follow.
     *
     * @return false on overflow: the caller must discard what it has read
     */
    public boolean supersede(Topic topic, int max) {
        boolean fits = superseded.size() < max;
        if (!fits) {
            superseded.clear();
        }
        superseded.add(topic);
        return fits;
    }

    public boolean isSuperseded(Topic topic) {
        return superseded.contains(topic);
    }

    public void clearSuperseded() {
        superseded.clear();
    }

    private static boolean wantsRetained(Subscription subscription) {
        return !subscription.filter().isShared()
                && subscription.options().retainHandling() != RetainHandling.NEVER;
    }
}
