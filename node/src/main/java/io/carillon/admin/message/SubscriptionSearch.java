package io.carillon.admin.message;

import io.carillon.admin.reply.AdminViews;
import io.carillon.admin.reply.LedShards;
import io.carillon.api.Glob;
import io.carillon.api.PageOf;
import io.carillon.api.Refused;
import io.carillon.api.TopicOrder;
import io.carillon.api.between.FindSubscriptions;
import io.carillon.api.between.Subscriptions;
import io.carillon.mqtt.packet.InvalidTopic;
import io.carillon.mqtt.packet.Subscription;
import io.carillon.mqtt.packet.TopicFilter;
import io.carillon.topic.Subscriber;
import io.carillon.topic.SubscriptionIndex;
import java.util.Comparator;
import java.util.function.BiConsumer;

/** Finds subscriptions of those who get their messages from this node. Blocks no loop. */
final class SubscriptionSearch {
    private record Found(String clientId, Subscription subscription) {
        static final Comparator<Found> ORDER =
                Comparator.comparing(Found::filter, TopicOrder.INSTANCE)
                        .thenComparing(Found::clientId);

        String filter() {
            return subscription.filter().text();
        }

        boolean isBehind(String filter, String client) {
            int order = TopicOrder.INSTANCE.compare(filter(), filter);
            return order > 0 || order == 0 && clientId.compareTo(client) > 0;
        }

        int bytes() {
            return clientId.length() + filter().length();
        }
    }

    private final String node;
    private final SubscriptionIndex directory;
    private final LedShards led;

    SubscriptionSearch(String node, SubscriptionIndex directory, LedShards led) {
        this.node = node;
        this.directory = directory;
        this.led = led;
    }

    /** The first ones behind the page before, by filter and client id. */
    Subscriptions find(FindSubscriptions wanted) throws Refused {
        PageOf<Found> page = new PageOf<>(Found.ORDER, wanted.getPageSize());
        Glob filters = new Glob(wanted.getFilter());
        Glob clients = new Glob(wanted.getClientId());
        forEach(
                wanted,
                filters,
                (subscriber, subscription) -> {
                    Found found = new Found(subscriber.clientId(), subscription);
                    if (clients.test(found.clientId())
                            && filters.test(found.filter())
                            && found.isBehind(wanted.getAfterFilter(), wanted.getAfterClientId())) {
                        page.add(found);
                    }
                });
        Subscriptions.Builder answer =
                Subscriptions.newBuilder().setCoverage(led.coverage(led.now()));
        for (Found each : page.things(Found::bytes, AdminViews.PAGE_BYTES)) {
            answer.addSubscriptions(
                    AdminViews.subscription(each.clientId(), each.subscription(), node));
        }
        return answer.setMore(page.hasMore()).build();
    }

    private void forEach(
            FindSubscriptions wanted, Glob filters, BiConsumer<Subscriber, Subscription> each)
            throws Refused {
        if (!wanted.getTopic().isEmpty()) {
            directory.forEach(Topics.topic(wanted.getTopic()), each);
        } else if (filters.isExact()) {
            try {
                directory.forEach(TopicFilter.of(wanted.getFilter()), each);
            } catch (InvalidTopic _) {
                // Nobody subscribes to that.
            }
        } else {
            directory.forEach(each);
        }
    }
}
