package io.carillon.auth;

import io.carillon.loop.AnyThread;
import io.carillon.mqtt.packet.QoS;
import io.carillon.mqtt.packet.Topic;
import io.carillon.mqtt.packet.TopicFilter;
import io.carillon.topic.TopicScope;
import java.util.Set;

/**
 * Decides what clients may publish and subscribe to. Called on event loops: answers at once, from
 * memory.
 */
@AnyThread
public interface Authorizer {
    /** Whether the client may publish there. */
    boolean mayPublish(Identity identity, Topic topic, QoS qos, boolean retain);

    /** Whether the client may subscribe to that. */
    boolean maySubscribe(Identity identity, TopicFilter filter, QoS qos);

    /**
     * Whether the client may get a message of that topic. Checked for subscriptions that predate
     * the rules, and for all if {@link #filtersDeliveries}.
     */
    default boolean mayReceive(Identity identity, Topic topic) {
        return maySubscribe(identity, filterOf(topic), QoS.AT_MOST_ONCE);
    }

    /**
     * The topics of a pattern that {@link #mayReceive} allows. It may have more, but lacks none.
     */
    default TopicScope readable(Identity identity, String pattern) {
        return TopicScope.of(pattern);
    }

    /** True if there is nothing that the client may not do, until the generation changes. */
    default boolean allowsAll(Identity identity) {
        return false;
    }

    /** What {@link #mayPublish} answers, and why; for people. */
    default AccessDecision whyPublish(Identity identity, Topic topic, QoS qos, boolean retain) {
        return new AccessDecision(mayPublish(identity, topic, qos, retain), "");
    }

    /** What {@link #maySubscribe} answers, and why; for people. */
    default AccessDecision whySubscribe(Identity identity, TopicFilter filter, QoS qos) {
        return new AccessDecision(maySubscribe(identity, filter, qos), "");
    }

    /** What {@link #mayReceive} returns, and why. */
    default AccessDecision whyReceive(Identity identity, Topic topic) {
        return whySubscribe(identity, filterOf(topic), QoS.AT_MOST_ONCE);
    }

    /**
     * Whether the client may read {@code $stream/NAME/FILTER}, which an ACL must grant explicitly.
     */
    default AccessDecision whyReplay(Identity identity, TopicFilter filter, QoS qos) {
        return whySubscribe(identity, filter, qos);
    }

    /** Whether an authenticated client may connect. */
    default AccessDecision whyConnect(Identity identity) {
        return AccessDecision.UNRESTRICTED;
    }

    /** Whether the client may remove that subscription. */
    default AccessDecision whyUnsubscribe(Identity identity, TopicFilter filter) {
        return AccessDecision.UNRESTRICTED;
    }

    /** True if a granted subscription may match topics that the client must not receive. */
    default boolean filtersDeliveries(Identity identity) {
        return false;
    }

    /** The names of all listeners if their ACLs differ; otherwise empty. */
    default Set<String> listeners() {
        return Set.of();
    }

    /** The filter that matches this topic only, whatever it begins with. */
    static TopicFilter filterOf(Topic topic) {
        return new TopicFilter(topic.name(), null, topic.name());
    }

    /** Changes whenever an answer may have changed: what is remembered of them is then stale. */
    long generation();

    /** Everyone may do everything. */
    Authorizer ALLOW_ALL =
            new Authorizer() {
                @Override
                public boolean mayPublish(Identity identity, Topic topic, QoS qos, boolean retain) {
                    return true;
                }

                @Override
                public boolean maySubscribe(Identity identity, TopicFilter filter, QoS qos) {
                    return true;
                }

                @Override
                public boolean mayReceive(Identity identity, Topic topic) {
                    return true;
                }

                @Override
                public boolean allowsAll(Identity identity) {
                    return true;
                }

                @Override
                public long generation() {
                    return 0;
                }
            };
}
