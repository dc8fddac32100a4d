package io.carillon.topic;

import io.carillon.mqtt.packet.QoS;
import io.carillon.mqtt.packet.Subscription;
import io.carillon.mqtt.packet.SubscriptionOptions;
import io.carillon.mqtt.packet.SubscriptionOptions.RetainHandling;
import io.carillon.mqtt.packet.TopicFilter;

/**
 * A proxy in the trie for subscribers on another node. Its messages are sent to that node, which
 * matches them again. It accepts every message as it was published. Immutable.
 */
public abstract class RemoteSubscribers implements Subscriber {
    private static final SubscriptionOptions EVERYTHING =
            new SubscriptionOptions(QoS.EXACTLY_ONCE, false, true, RetainHandling.NEVER);

    private final int deliveryLoop;
    private final String name;
    private final Target target;

    /**
     * @param name describes whom it represents
     */
    @SuppressWarnings("this-escape") // the target only stores the reference
    protected RemoteSubscribers(int deliveryLoop, String name) {
        this.deliveryLoop = deliveryLoop;
        this.name = name;
        this.target = new Target(this);
    }

    /**
     * Returns the target for all its non-shared filters, so that a route costs only its place in
     * the trie.
     */
    final Target target() {
        return target;
    }

    /** Creates its target for a shared subscription, which identifies that subscription. */
    final Target target(TopicFilter sharedFilter) {
        return new Target(this, new Subscription(sharedFilter, EVERYTHING, 0));
    }

    @Override
    public final int deliveryLoop() {
        return deliveryLoop;
    }

    /** Returns its name, since a proxy is not a client. */
    @Override
    public final String clientId() {
        return name;
    }

    /** Always true. In shared groups, it counts for as many members as are connected remotely. */
    @Override
    public final boolean online() {
        return true;
    }

    @Override
    public final String toString() {
        return name;
    }
}
