package io.carillon.auth;

import io.carillon.loop.AnyThread;
import io.carillon.mqtt.packet.QoS;
import io.carillon.mqtt.packet.SparkplugTopics;
import io.carillon.mqtt.packet.Topic;
import io.carillon.topic.TopicScope;
import io.carillon.topic.TopicSets;
import java.util.List;
import java.util.stream.Stream;

/**
 * Lets no client write a birth certificate, and only those read it that may also read the original.
 */
@AnyThread
public record SparkplugAuthorizer(Authorizer rules) implements ForwardingAuthorizer {
    public static final AccessDecision BROKER_ONLY =
            new AccessDecision(false, "only the broker publishes Sparkplug certificates");

    @Override
    public boolean mayPublish(Identity identity, Topic topic, QoS qos, boolean retain) {
        return SparkplugTopics.originalOf(topic) == null
                && rules.mayPublish(identity, topic, qos, retain);
    }

    @Override
    public AccessDecision whyPublish(Identity identity, Topic topic, QoS qos, boolean retain) {
        return SparkplugTopics.originalOf(topic) == null
                ? rules.whyPublish(identity, topic, qos, retain)
                : BROKER_ONLY;
    }

    @Override
    public boolean mayReceive(Identity identity, Topic topic) {
        return mayReadOriginal(identity, topic) && rules.mayReceive(identity, topic);
    }

    @Override
    public AccessDecision whyReceive(Identity identity, Topic topic) {
        return mayReadOriginal(identity, topic)
                ? rules.whyReceive(identity, topic)
                : new AccessDecision(
                        false,
                        "it may not read the original, " + SparkplugTopics.originalOf(topic));
    }

    @Override
    public boolean filtersDeliveries(Identity identity) {
        return !rules.allowsAll(identity);
    }

    @Override
    public TopicScope readable(Identity identity, String pattern) {
        String prefix = SparkplugTopics.CERTIFICATES;
        TopicScope allowed = rules.readable(identity, pattern);
        if (!TopicSets.overlap(pattern, prefix + "#") || rules.allowsAll(identity)) {
            return allowed;
        }
        TopicScope certificates = rules.readable(identity, "#").below(prefix);
        return TopicScope.union(
                Stream.of(allowed.minus(List.of(prefix + "+/#")), allowed.intersect(certificates)));
    }

    /** Ordered rules decide separately on subscribing and receiving. */
    private boolean mayReadOriginal(Identity identity, Topic topic) {
        Topic original = SparkplugTopics.originalOf(topic);
        return original == null
                || (rules.mayReceive(identity, original)
                        && rules.maySubscribe(
                                identity, Authorizer.filterOf(original), QoS.AT_MOST_ONCE));
    }
}
