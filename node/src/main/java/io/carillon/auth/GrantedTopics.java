package io.carillon.auth;

import io.carillon.loop.AnyThread;
import io.carillon.mqtt.packet.QoS;
import io.carillon.mqtt.packet.Topic;
import io.carillon.mqtt.packet.TopicFilter;
import io.carillon.topic.TopicScope;
import io.carillon.topic.TopicSets;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Keeps clients to the topics of their {@link Grant}, if it names some, and beyond that to the
 * rules for all.
 */
@AnyThread
public record GrantedTopics(Authorizer rules) implements ForwardingAuthorizer {

    @Override
    public boolean mayPublish(Identity identity, Topic topic, QoS qos, boolean retain) {
        return holds(identity.grant().publish(), topic.name())
                && rules.mayPublish(identity, topic, qos, retain);
    }

    @Override
    public boolean maySubscribe(Identity identity, TopicFilter filter, QoS qos) {
        return holdsAll(identity.grant().subscribe(), filter)
                && rules.maySubscribe(identity, filter, qos);
    }

    @Override
    public boolean mayReceive(Identity identity, Topic topic) {
        return holds(identity.grant().subscribe(), topic.name())
                && rules.mayReceive(identity, topic);
    }

    @Override
    public boolean allowsAll(Identity identity) {
        Grant grant = identity.grant();
        return grant.publish() == null && grant.subscribe() == null && rules.allowsAll(identity);
    }

    @Override
    public AccessDecision whyPublish(Identity identity, Topic topic, QoS qos, boolean retain) {
        List<TopicFilter> granted = identity.grant().publish();
        return holds(granted, topic.name())
                ? rules.whyPublish(identity, topic, qos, retain)
                : beyond(granted);
    }

    @Override
    public AccessDecision whySubscribe(Identity identity, TopicFilter filter, QoS qos) {
        List<TopicFilter> granted = identity.grant().subscribe();
        return holdsAll(granted, filter)
                ? rules.whySubscribe(identity, filter, qos)
                : beyond(granted);
    }

    @Override
    public AccessDecision whyReplay(Identity identity, TopicFilter filter, QoS qos) {
        List<TopicFilter> granted = identity.grant().subscribe();
        return holdsAll(granted, filter) ? rules.whyReplay(identity, filter, qos) : beyond(granted);
    }

    @Override
    public AccessDecision whyReceive(Identity identity, Topic topic) {
        List<TopicFilter> granted = identity.grant().subscribe();
        return holds(granted, topic.name()) ? rules.whyReceive(identity, topic) : beyond(granted);
    }

    @Override
    public TopicScope readable(Identity identity, String pattern) {
        List<TopicFilter> granted = identity.grant().subscribe();
        TopicScope allowed = rules.readable(identity, pattern);
        return granted == null
                ? allowed
                : TopicScope.union(
                        granted.stream()
                                .map(each -> allowed.intersect(TopicScope.of(each.pattern()))));
    }

    private static boolean holds(@Nullable List<TopicFilter> granted, String topic) {
        if (granted == null) {
            return true;
        }
        for (TopicFilter filter : granted) {
            if (TopicSets.matches(filter.pattern(), topic)) {
                return true;
            }
        }
        return false;
    }

    private static boolean holdsAll(@Nullable List<TopicFilter> granted, TopicFilter filter) {
        if (granted == null) {
            return true;
        }
        int levelsMax = 0;
        for (TopicFilter each : granted) {
            levelsMax = Math.max(levelsMax, TopicSets.levels(each.pattern()));
        }
        return TopicSets.all(filter.pattern(), levelsMax, topic -> holds(granted, topic));
    }

    private static AccessDecision beyond(@Nullable List<TopicFilter> granted) {
        return new AccessDecision(false, "the client's token is for " + granted + " only");
    }
}
