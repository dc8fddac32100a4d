package io.carillon.auth;

import io.carillon.mqtt.packet.QoS;
import io.carillon.mqtt.packet.Topic;
import io.carillon.mqtt.packet.TopicFilter;
import io.carillon.topic.TopicScope;
import java.util.Set;

/** Leaves every decision that it does not override to other rules. */
public interface ForwardingAuthorizer extends Authorizer {
    Authorizer rules();

    @Override
    default boolean mayPublish(Identity identity, Topic topic, QoS qos, boolean retain) {
        return rules().mayPublish(identity, topic, qos, retain);
    }

    @Override
    default boolean maySubscribe(Identity identity, TopicFilter filter, QoS qos) {
        return rules().maySubscribe(identity, filter, qos);
    }

    @Override
    default boolean mayReceive(Identity identity, Topic topic) {
        return rules().mayReceive(identity, topic);
    }

    @Override
    default boolean allowsAll(Identity identity) {
        return rules().allowsAll(identity);
    }

    @Override
    default AccessDecision whyPublish(Identity identity, Topic topic, QoS qos, boolean retain) {
        return rules().whyPublish(identity, topic, qos, retain);
    }

    @Override
    default AccessDecision whySubscribe(Identity identity, TopicFilter filter, QoS qos) {
        return rules().whySubscribe(identity, filter, qos);
    }

    @Override
    default AccessDecision whyReplay(Identity identity, TopicFilter filter, QoS qos) {
        return rules().whyReplay(identity, filter, qos);
    }

    @Override
    default AccessDecision whyReceive(Identity identity, Topic topic) {
        return rules().whyReceive(identity, topic);
    }

    @Override
    default AccessDecision whyConnect(Identity identity) {
        return rules().whyConnect(identity);
    }

    @Override
    default AccessDecision whyUnsubscribe(Identity identity, TopicFilter filter) {
        return rules().whyUnsubscribe(identity, filter);
    }

    @Override
    default boolean filtersDeliveries(Identity identity) {
        return rules().filtersDeliveries(identity);
    }

    @Override
    default long generation() {
        return rules().generation();
    }

    @Override
    default Set<String> listeners() {
        return rules().listeners();
    }

    @Override
    default TopicScope readable(Identity identity, String pattern) {
        return rules().readable(identity, pattern);
    }
}
