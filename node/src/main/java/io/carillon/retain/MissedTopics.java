package io.carillon.retain;

import io.carillon.mqtt.packet.Subscription;
import io.carillon.mqtt.packet.SubscriptionOptions.RetainHandling;
import io.carillon.mqtt.packet.Topic;
import io.carillon.mqtt.packet.TopicFilter;
import io.carillon.topic.TopicSets;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Topics of which a client that reads slowly did not get what was published and is retained: what
 * it has of them is old, and it gets the new value once it takes more. For one thread.
 */
public final class MissedTopics {
    private static final int MAX = 1_024;

    private final LinkedHashSet<Topic> topics = new LinkedHashSet<>(0);

    /**
     * The topics to look up.
     *
     * @param subscription for which it is
     * @param filter the topic alone
     */
    public record Wanted(Subscription subscription, TopicFilter filter) {}

    /** Remembers a topic; false if these are too many, and none is remembered any more. */
    public boolean add(Topic topic) {
        topics.add(topic);
        if (topics.size() <= MAX) {
            return true;
        }
        topics.clear();
        return false;
    }

    public boolean isEmpty() {
        return topics.isEmpty();
    }

    /** Takes the first that one of these subscriptions is for; null if there is none. */
    public @Nullable Wanted poll(Collection<Subscription> subscriptions) {
        while (!topics.isEmpty()) {
            Topic topic = topics.removeFirst();
            for (Subscription each : subscriptions) {
                if (isForRetained(each)
                        && TopicSets.matches(each.filter().pattern(), topic.name())) {
                    return new Wanted(each, TopicFilter.of(topic.name()));
                }
            }
        }
        return null;
    }

    /** Those that get retained messages at all. */
    public static List<Subscription> forRetained(Collection<Subscription> subscriptions) {
        return subscriptions.stream().filter(MissedTopics::isForRetained).toList();
    }

    private static boolean isForRetained(Subscription subscription) {
        return !subscription.filter().isShared()
                && subscription.options().retainHandling() != RetainHandling.NEVER;
    }
}
