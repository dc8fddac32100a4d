package io.carillon.topic;

import io.carillon.mqtt.packet.QoS;
import io.carillon.mqtt.packet.Subscription;
import io.carillon.mqtt.packet.SubscriptionOptions;
import io.carillon.mqtt.packet.Topic;
import io.carillon.mqtt.packet.TopicFilter;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.HashSet;
import java.util.Set;

/**
 * Tests topics against one filter, using the trie's own walk. For a shared subscription, it uses
 * the part after the group's name. Thread-safe.
 */
public final class FilterMatcher {
    private static final Subscriber ANYBODY =
            new Subscriber() {
                @Override
                public int deliveryLoop() {
                    return 0;
                }

                @Override
                public String clientId() {
                    return "";
                }

                @Override
                public boolean online() {
                    return true;
                }
            };

    private final Tree tree = new Tree();

    public FilterMatcher(TopicFilter filter) {
        SubscriptionOptions options = SubscriptionOptions.of(QoS.AT_MOST_ONCE);
        tree.grow(filter.pattern().getBytes(StandardCharsets.UTF_8))
                .put(new Target(ANYBODY, new Subscription(filter, options, 0)));
    }

    /** The texts of the non-shared filters that match the topic. */
    public static Set<String> matching(Collection<Subscription> subscriptions, Topic topic) {
        Set<String> filters = new HashSet<>();
        for (Subscription each : subscriptions) {
            if (!each.filter().isShared() && matches(each.filter(), topic)) {
                filters.add(each.filter().text());
            }
        }
        return filters;
    }

    private static boolean matches(TopicFilter filter, Topic topic) {
        FilterShape shape = FilterShape.of(filter);
        return shape == null
                ? new FilterMatcher(filter).matches(topic)
                : filter.text().equals(shape.filterFor(topic));
    }

    public boolean matches(Topic topic) {
        return Walk.find(tree.root(), topic.utf8()) != null;
    }
}
